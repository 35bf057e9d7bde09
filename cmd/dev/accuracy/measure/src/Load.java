import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** The producers of a load, which send bursts at a given rate, or its consumers, which do nothing with their messages. */
abstract class Load extends Meter {
    private static final long TICK = 1_000_000, SECOND = 1_000_000_000;
    /** A producer times at most one burst in this period, so that timing costs nothing at high rates. */
    private static final long TIMING_PERIOD = 100_000;

    /** Is told what became of some of the messages of a burst. */
    interface Outcome { void report(int messages, boolean acknowledged); }

    /** Sends a burst without waiting. */
    interface Sender { void send(int messages, Outcome outcome) throws Exception; }

    Command shape;
    byte[] body;
    final LongAdder delivered = counter("delivered");
    /** Everything that the end of the load closes, the latest first. */
    final Deque<AutoCloseable> opened = new ArrayDeque<>();

    private final LongAdder acknowledged = counter("messages"), failed = counter("failed");
    private final List<Long> latencies = new ArrayList<>();
    private final List<Sender> senders = new ArrayList<>();
    private final List<Thread> applications = new ArrayList<>();
    private volatile boolean sending;

    /** Creates the load's topic or queues. */
    abstract void create() throws Exception;

    abstract Sender openProducer(int index) throws Exception;

    /** Returns when all consumers are ready to receive. */
    abstract void openConsumers(int count) throws Exception;

    @Override
    void execute(Command command, Map<String, Object> answer) throws Exception {
        switch (command.verb()) {
            case "produce" -> {
                shape = command;
                new Random(1).nextBytes(body = new byte[shape.number("size")]);
                create();
                senders.clear();
                while (senders.size() < shape.number("producers")) senders.add(openProducer(senders.size()));
            }
            case "consume" -> {
                shape = command;
                openConsumers(shape.number("consumers"));
            }
            case "rate" -> setRate(command.number("rate"));
            case "ping" -> ping(command.number("count"));
            case "close" -> { while (!opened.isEmpty()) opened.pop().close(); }
            default -> super.execute(command, answer);
        }
        takeLatencies(answer);
    }

    /** Reports the latencies since the last command. */
    private void takeLatencies(Map<String, Object> answer) {
        synchronized (latencies) {
            Collections.sort(latencies);
            for (int percent : latencies.isEmpty() ? List.<Integer>of() : List.of(50, 99)) {
                answer.put("p" + percent, latencies.get(latencies.size() * percent / 100));
            }
            latencies.clear();
        }
    }

    /** Waits for all outcomes, and goes on at a new rate, which the producers share. */
    private void setRate(int rate) throws Exception {
        sending = false;
        for (var application : applications) application.join();
        applications.clear();

        sending = rate > 0;
        for (int i = 0; sending && i < senders.size(); i++) {
            var sender = senders.get(i);
            long began = System.nanoTime() + i * SECOND / rate; // the producers take turns
            applications.add(new Thread(() -> pace(sender, began, Math.max(1, rate / senders.size())), "application"));
        }
        applications.forEach(Thread::start);
    }

    private void pace(Sender sender, long began, long rate) {
        int burst = shape.number("burst");
        var window = new Semaphore(shape.number("window"));
        var untimed = count(window);
        try {
            for (long sent = 0, lastTimed = began; sending; sent += burst) {
                long early = began + sent * SECOND / rate - System.nanoTime();
                if (early > 0) LockSupport.parkNanos(Math.max(early, TICK));
                window.acquire(burst);

                long now = System.nanoTime();
                boolean timed = burst == 1 && now - lastTimed > TIMING_PERIOD;
                if (timed) lastTimed = now;
                sender.send(burst, timed ? time(untimed) : untimed);
            }
            window.acquire(shape.number("window"));
        } catch (Exception e) {
            fail(e);
        }
    }

    /** Times sends that have the cluster to themselves. */
    private void ping(int count) throws Exception {
        var done = new Semaphore(0);
        for (int i = 0; i < count; i++) {
            LockSupport.parkNanos(TICK);
            senders.get(0).send(1, time(count(done)));
            done.acquire();
        }
    }

    private Outcome count(Semaphore window) {
        return (messages, ok) -> {
            (ok ? acknowledged : failed).add(messages);
            window.release(messages);
        };
    }

    private Outcome time(Outcome next) {
        long began = System.nanoTime();
        return (messages, ok) -> {
            synchronized (latencies) {
                if (ok) latencies.add(System.nanoTime() - began);
            }
            next.report(messages, ok);
        };
    }
}
