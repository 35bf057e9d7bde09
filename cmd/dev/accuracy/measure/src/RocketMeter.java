import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.atomic.LongAdder;
import org.apache.rocketmq.broker.BrokerStartup;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageLock;

/** Runs a broker of RocketMQ 4, and samples the CPU time for which its threads hold putMessageLock. */
class RocketMeter extends Meter implements PutMessageLock {
    private static final int SAMPLE = 7;

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final LongAdder locked = counter("lockNanos");
    private PutMessageLock lock;
    private long turns, since;

    public static void main(String[] args) throws Exception {
        var broker = BrokerStartup.createBrokerController(args);
        var log = ((DefaultMessageStore) broker.getMessageStore()).getCommitLog();
        var field = CommitLog.class.getDeclaredField("putMessageLock");
        field.setAccessible(true);
        var meter = new RocketMeter();
        meter.lock = (PutMessageLock) field.get(log);
        field.set(log, meter);
        BrokerStartup.start(broker);
        meter.serve();
    }

    @Override
    public void lock() {
        lock.lock();
        if (++turns % SAMPLE == 0) {
            long before = threads.getCurrentThreadCpuTime(), now = threads.getCurrentThreadCpuTime();
            since = now + (now - before); // leaves out the time of reading the clock
        }
    }

    @Override
    public void unlock() {
        if (turns % SAMPLE == 0) locked.add(SAMPLE * (threads.getCurrentThreadCpuTime() - since));
        lock.unlock();
    }
}
