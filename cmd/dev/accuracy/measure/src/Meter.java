import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Answers each command on standard input with one line, in the format of package agent. */
class Meter {
    record Command(String verb, Map<String, String> values) {
        String get(String key) { return values.get(key); }

        int number(String key) { return Integer.parseInt(get(key)); }

        boolean is(String key) { return "true".equals(get(key)); }

        List<String> list(String key) { return List.of(get(key).split(",")); }

        /** Returns the values whose keys have a prefix, by the rest of their keys. */
        Map<String, String> section(String prefix) {
            var section = new HashMap<String, String>();
            values.forEach((key, value) -> { if (key.startsWith(prefix)) section.put(key.substring(prefix.length()), value); });
            return section;
        }
    }

    private final Map<String, LongAdder> counters = new ConcurrentHashMap<>();

    LongAdder counter(String name) { return counters.computeIfAbsent(name, unused -> new LongAdder()); }

    /** Executes a command, and adds what it has to say to the answer. */
    void execute(Command command, Map<String, Object> answer) throws Exception {
        answer.putAll(counters);
        answer.put("nanos", System.nanoTime());
    }

    void serve() throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> fail(error));
        var in = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = in.readLine()) != null; ) {
            String[] words = line.substring(1).split("[ &]");
            var command = new Command(words[0], new HashMap<>());
            for (int i = 1; i < words.length; i++) command.values().put(words[i].split("=")[0], URLDecoder.decode(words[i].split("=", 2)[1], "UTF-8"));
            var answer = new HashMap<String, Object>();
            execute(command, answer);
            var pairs = new StringJoiner("&", "@answer ", "");
            answer.forEach((key, value) -> pairs.add(key + "=" + value));
            System.out.println(pairs);
        }
    }

    static void fail(Throwable error) {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
    }
}
