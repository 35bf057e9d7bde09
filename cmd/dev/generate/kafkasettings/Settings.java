import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Prints "RELEASE SECTION NAME DEFAULT" for each setting in the ConfigDefs of Kafka's releases.
 * Each argument is a directory that is named after a release and has its jars in libs/.
 */
public class Settings {
    /** The classes that have held the ConfigDefs of a section in some release. */
    static final Map<String, List<String>> HOLDERS = Map.of(
        "broker", List.of("kafka.server.KafkaConfig$", "kafka.server.DynamicConfig$Broker$", "org.apache.kafka.server.config.AbstractKafkaConfig",
            "org.apache.kafka.server.config.DynamicConfig$Broker"),
        "topic", List.of("kafka.log.LogConfig$", "org.apache.kafka.storage.internals.log.LogConfig"),
        "producer", List.of("org.apache.kafka.clients.producer.ProducerConfig"),
        "consumer", List.of("org.apache.kafka.clients.consumer.ConsumerConfig"));

    public static void main(String[] directories) throws Exception {
        for (String directory : directories) {
            List<URL> jars = new ArrayList<>();
            for (File jar : new File(directory, "libs").listFiles()) {
                jars.add(jar.toURI().toURL());
            }
            try (URLClassLoader loader = new URLClassLoader(jars.toArray(new URL[0]))) {
                Thread.currentThread().setContextClassLoader(loader);
                for (String section : HOLDERS.keySet()) {
                    print(new File(directory).getName(), section, loader);
                }
            }
        }
    }

    static void print(String release, String section, ClassLoader loader) throws Exception {
        Map<Object, Object> keys = new TreeMap<>();
        for (String holder : HOLDERS.get(section)) {
            if (loader.getResource(holder.replace('.', '/') + ".class") != null) {
                collect(loader.loadClass(holder), loader.loadClass("org.apache.kafka.common.config.ConfigDef"), keys);
            }
        }
        if (keys.isEmpty()) {
            throw new IllegalStateException(release + " has its " + section + " settings in a class that HOLDERS lacks");
        }
        for (Map.Entry<Object, Object> key : keys.entrySet()) {
            Object value = key.getValue().getClass().getField("defaultValue").get(key.getValue());
            System.out.println(release + " " + section + " " + key.getKey() + " " + String.valueOf(value).replace('\n', ' '));
        }
    }

    /** Adds the keys of the ConfigDefs in the static fields of a Java class, or in the fields of a Scala object. */
    static void collect(Class<?> holder, Class<?> configDef, Map<Object, Object> keys) throws Exception {
        Object scalaObject = holder.getName().endsWith("$") ? holder.getField("MODULE$").get(null) : null;
        Field configKeys = configDef.getDeclaredField("configKeys");
        configKeys.setAccessible(true);
        for (Field field : holder.getDeclaredFields()) {
            // LogConfig.SERVER_CONFIG_DEF has the broker's defaults for topics, which KafkaConfig includes.
            if (configDef.isAssignableFrom(field.getType()) && !field.getName().equals("SERVER_CONFIG_DEF")
                    && (scalaObject != null || Modifier.isStatic(field.getModifiers()))) {
                field.setAccessible(true);
                keys.putAll((Map<?, ?>) configKeys.get(field.get(scalaObject)));
            }
        }
    }
}
