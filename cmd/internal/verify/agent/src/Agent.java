import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.*;
import java.net.*;
import java.nio.ByteBuffer;
import java.util.*;
import java.util.concurrent.*;

/** The protocol of package agent, for the clients of Kafka and RocketMQ. */
abstract class Agent {
    record Message(String verb, Map<String, String> values) {
        static Message parse(String line) {
            String[] parts = line.substring(1).split("[ &]");
            var values = new HashMap<String, String>();
            for (int i = 1; i < parts.length; i++) {
                String[] pair = parts[i].split("=", 2);
                values.put(URLDecoder.decode(pair[0], UTF_8), URLDecoder.decode(pair[1], UTF_8));
            }
            return new Message(parts[0], values);
        }

        String get(String key) { return values.getOrDefault(key, ""); }

        List<String> list(String key) { return get(key).isEmpty() ? List.of() : List.of(get(key).split(",")); }

        Map<String, String> settings() {
            var settings = new HashMap<String, String>();
            values.forEach((key, value) -> { if (key.startsWith("set.")) settings.put(key.substring(4), value); });
            return settings;
        }

        byte[] body() { return Agent.body(Long.parseLong(get("id")), Integer.parseInt(get("size"))); }
    }

    interface Job { void run() throws Exception; }

    /** The message with agent.ProbeID. */
    static final byte[] PROBE = body(-2, 8);

    private static final PrintStream OUT = System.out;
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    final BlockingQueue<Message> commands = new LinkedBlockingQueue<>();
    /** Has a permit for each delivery that the application has processed. */
    final Semaphore processed = new Semaphore(0);
    /** The first message. */
    Message config;

    /** Each role returns after the command stop. */
    abstract void produce() throws Exception;
    abstract void consume() throws Exception;

    /** Loads the classes of a consumer, without joining a group. */
    abstract void preload() throws Exception;

    abstract void openAdmin() throws Exception;
    abstract void operate(Message operation) throws Exception;
    abstract Map<String, Object> roles() throws Exception;

    void serve() throws IOException {
        System.setOut(System.err); // libraries log there
        var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        config = Message.parse(in.readLine());
        if (config.verb().equals("preload")) {
            attempt(this::preload);
            emit("loaded");
            config = Message.parse(in.readLine());
        }
        spawn(() -> {
            switch (config.verb()) {
                case "producer" -> produce();
                case "consumer" -> consume();
                default -> administer();
            }
            System.exit(0);
        });
        in.lines().map(Message::parse).forEach(m -> {
            if (m.verb().equals("done")) processed.release();
            else commands.add(m);
        });
    }

    private void administer() throws Exception {
        openAdmin();
        spawn(() -> {
            for (; ; Thread.sleep(500)) {
                var pairs = new ArrayList<Object>();
                roles().forEach((role, hosts) -> Collections.addAll(pairs, role, hosts));
                emit("roles", pairs.toArray());
            }
        });
        while (true) {
            Message m = commands.take();
            spawn(() -> {
                try {
                    operate(m);
                    emit("answer", "call", m.get("call"));
                } catch (Exception e) {
                    emit("answer", "call", m.get("call"), "error", cause(e));
                }
            });
        }
    }

    /** Runs a job on another thread. An exception ends the process. */
    static void spawn(Job job) {
        THREADS.execute(() -> {
            try {
                job.run();
            } catch (Throwable e) {
                e.printStackTrace();
                emit("error", "text", cause(e));
                Runtime.getRuntime().halt(1);
            }
        });
    }

    /** Asks a server that may be unreachable, and logs a failure. */
    static void attempt(Job job) {
        try {
            job.run();
        } catch (Exception e) {
            System.err.println(cause(e));
        }
    }

    static Throwable cause(Throwable e) { return e.getCause() == null ? e : cause(e.getCause()); }

    static void emit(String verb, Object... pairs) {
        var line = new StringJoiner("&", "@" + verb + " ", "");
        for (int i = 0; i < pairs.length; i += 2) {
            line.add(URLEncoder.encode(pairs[i].toString(), UTF_8) + "=" + URLEncoder.encode(pairs[i + 1].toString(), UTF_8));
        }
        OUT.println(line);
    }

    static byte[] body(long id, int size) {
        byte[] body = new byte[size];
        new Random(id).nextBytes(body);
        return ByteBuffer.wrap(body).putLong(id).array();
    }

    static String idOf(byte[] body) {
        if (body == null || body.length < 8) return "";
        long id = ByteBuffer.wrap(body).getLong();
        return Arrays.equals(body, body(id, body.length)) ? Long.toString(id) : "";
    }
}
