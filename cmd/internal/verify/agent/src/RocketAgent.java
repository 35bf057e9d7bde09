import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.common.ThreadLocalIndex;
import org.apache.rocketmq.client.consumer.*;
import org.apache.rocketmq.client.consumer.listener.*;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.client.exception.*;
import org.apache.rocketmq.client.hook.*;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.producer.*;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** The Java client of RocketMQ 4.9 and 5.x. Classes that moved between the two are reached through var or reflection. */
public class RocketAgent extends Agent {
    /** The queue that each open send tried first. Neither a result nor an exception names it. */
    private final Map<Object, String> firstTries = new ConcurrentHashMap<>();
    private DefaultMQAdminExt admin;
    private DefaultMQProducer prober;

    public static void main(String[] args) throws IOException { new RocketAgent().serve(); }

    private List<String> nameServers() { return config.list("servers").stream().map(s -> s + ":9876").toList(); }

    private static Method method(Object target, String name) {
        return Arrays.stream(target.getClass().getMethods()).filter(m -> m.getName().equalsIgnoreCase(name)).findFirst()
            .orElseThrow(() -> new UnsupportedOperationException(name));
    }

    private <T extends ClientConfig> T configure(T client) throws Exception {
        client.setNamesrvAddr(String.join(";", nameServers()));
        for (var setting : config.settings().entrySet()) {
            Method setter = method(client, "set" + setting.getKey());
            Object value = switch (setter.getParameterTypes()[0].getSimpleName()) {
                case "boolean" -> Boolean.valueOf(setting.getValue());
                case "ConsumeFromWhere" -> ConsumeFromWhere.valueOf(setting.getValue());
                default -> Integer.valueOf(setting.getValue());
            };
            setter.invoke(client, value);
        }
        return client;
    }

    /** Makes a client try the NameServers in the order of the simulated one. The library shuffles them, and begins anywhere. */
    private <T extends ClientConfig> T keepOrder(T client) throws Exception {
        client.changeInstanceNameToPID(); // as start() does, which then finds this instance
        var remoting = MQClientManager.getInstance().getOrCreateMQClientInstance(client).getMQClientAPIImpl().getRemotingClient();
        Collections.copy(remoting.getNameServerAddressList(), nameServers());
        var index = remoting.getClass().getDeclaredField("namesrvIndex");
        index.setAccessible(true);
        ((AtomicInteger) index.get(remoting)).set(-1);
        return client;
    }

    private static MessageQueue queue(String name) {
        int slash = name.indexOf('/'), dash = name.lastIndexOf('-');
        return new MessageQueue(name.substring(slash + 1, dash), name.substring(0, slash), Integer.parseInt(name.substring(dash + 1)));
    }

    private static String name(MessageQueue q) { return q.getBrokerName() + "/" + q.getTopic() + "-" + q.getQueueId(); }

    private static void report(String verb, MessageQueue q, MessageExt m) {
        emit(verb, "id", idOf(m.getBody()), "partition", name(q), "offset", m.getQueueOffset());
    }

    @Override
    void produce() throws Exception {
        var producer = keepOrder(configure(new DefaultMQProducer("producers")));
        producer.getDefaultMQProducerImpl().registerSendMessageHook(new SendMessageHook() {
            public String hookName() { return "first try"; }

            public void sendMessageBefore(SendMessageContext c) { firstTries.putIfAbsent(c.getMessage(), name(c.getMq())); }

            public void sendMessageAfter(SendMessageContext c) {}
        });
        producer.start();
        emit("started");
        attempt(() -> producer.fetchPublishMessageQueues(config.get("topic")));
        emit("ready");
        while (true) {
            Message m = commands.take();
            if (m.verb().equals("stop")) break;
            if (m.verb().equals("choices")) reportChoices(producer, Integer.parseInt(m.get("keys")));
            else if (config.get("mode").equals("sync")) spawn(() -> send(producer, m));
            else send(producer, m);
        }
        producer.shutdown();
    }

    /** Reports the queues of the producer's route that so many keys reach, or all of them. */
    private void reportChoices(DefaultMQProducer producer, int keys) {
        var route = producer.getDefaultMQProducerImpl().getTopicPublishInfoTable().get(config.get("topic"));
        List<MessageQueue> queues = route == null ? List.of() : route.getMessageQueueList();
        emit("choices", "partitions", String.join(",", queues.stream().limit(keys > 0 ? keys : queues.size()).map(RocketAgent::name).toList()));
    }

    /** The positions in the route that the library chooses next. An asynchronous send chooses on another thread. */
    private final Queue<Integer> nextChoices = new ConcurrentLinkedQueue<>();

    /** Makes the library choose a queue as if by itself, so that it still retries on others. */
    private void steer(DefaultMQProducer producer, MessageQueue first) {
        var route = producer.getDefaultMQProducerImpl().getTopicPublishInfoTable().get(config.get("topic"));
        int position = route == null ? -1 : route.getMessageQueueList().indexOf(first);
        if (position < 0) return;
        nextChoices.add(position);
        route.setSendWhichQueue(new ThreadLocalIndex() {
            @Override
            public int incrementAndGet() { return Objects.requireNonNullElseGet(nextChoices.poll(), super::incrementAndGet); }
        });
    }

    private void send(DefaultMQProducer producer, Message m) {
        if (!m.get("first").isEmpty()) steer(producer, queue(m.get("first")));
        var message = new org.apache.rocketmq.common.message.Message(config.get("topic"), m.body());
        var queue = m.get("partition").isEmpty() ? null : queue(m.get("partition"));
        var callback = new SendCallback() {
            private String firstTry() { return Objects.toString(firstTries.remove(message), ""); }

            public void onSuccess(SendResult r) {
                emit("sent", "id", m.get("id"), "first", firstTry(),
                    "partition", name(r.getMessageQueue()), "offset", r.getQueueOffset(), "status", r.getSendStatus());
            }

            public void onException(Throwable e) {
                int code = cause(e) instanceof MQBrokerException b ? b.getResponseCode() : cause(e) instanceof MQClientException c ? c.getResponseCode() : -1;
                emit("sent", "id", m.get("id"), "first", firstTry(), "error", cause(e).getClass().getSimpleName() + (code < 0 ? "" : " " + code));
            }
        };
        try {
            boolean sync = config.get("mode").equals("sync");
            Integer key = queue != null || m.get("key").isEmpty() ? null : Integer.valueOf(m.get("key"));
            if (key != null && sync) callback.onSuccess(producer.send(message, new SelectMessageQueueByHash(), key));
            else if (key != null) producer.send(message, new SelectMessageQueueByHash(), key, callback);
            else if (sync) callback.onSuccess(queue == null ? producer.send(message) : producer.send(message, queue));
            else if (queue == null) producer.send(message, callback);
            else producer.send(message, queue, callback);
        } catch (Exception e) {
            callback.onException(e);
        }
    }

    @Override
    void consume() throws Exception {
        var consumer = keepOrder(configure(new DefaultMQPushConsumer(config.get("group"))));
        consumer.setConsumeThreadMin(1); // the application of a scenario processes one message at a time
        consumer.setConsumeThreadMax(1);
        consumer.setAllocateMessageQueueStrategy(new AllocateMessageQueueAveragely() {
            public List<MessageQueue> allocate(String group, String self, List<MessageQueue> queues, List<String> members) {
                var share = super.allocate(group, self, queues, members);
                if (queues.stream().anyMatch(q -> q.getTopic().equals(config.get("topic")))) {
                    emit("assigned", "partitions", String.join(",", share.stream().map(RocketAgent::name).toList()));
                }
                return share;
            }
        });
        consumer.subscribe(config.get("topic"), "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            messages.forEach(m -> report("deliver", context.getMessageQueue(), m));
            processed.acquireUninterruptibly(messages.size());
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();
        emit("started");
        commands.take();
        consumer.shutdown();
    }

    @Override
    void preload() throws Exception {
        openAdmin();
        try {
            admin.maxOffset(queue(config.list("partitions").get(0)));
        } finally {
            prober.shutdown();
            admin.shutdown();
        }
    }

    @Override
    void openAdmin() throws Exception {
        admin = configure(new DefaultMQAdminExt(10_000));
        admin.start();
        prober = configure(new DefaultMQProducer("probes"));
        prober.start();
    }

    @Override
    void operate(Message m) throws Exception {
        switch (m.verb()) {
            case "create-topic" -> createTopic(m);
            case "await-topic" -> awaitTopic(m);
            case "wipe-write-perm" -> { for (String server : nameServers()) admin.wipeWritePermOfBroker(server, m.get("group")); }
            case "add-write-perm" -> { for (String server : nameServers()) admin.addWritePermOfBroker(server, m.get("group")); }
            case "probe" -> probe(queue(m.get("partition")));
            case "read" -> read(queue(m.get("partition")));
            default -> throw new UnsupportedOperationException(m.verb());
        }
    }

    /** Returns the addresses of the registered brokers, by group and brokerId. */
    private Map<String, Map<Long, String>> brokers() throws Exception {
        var groups = new TreeMap<String, Map<Long, String>>();
        admin.examineBrokerClusterInfo().getBrokerAddrTable().forEach((name, group) -> groups.put(name, new TreeMap<>(group.getBrokerAddrs())));
        return groups;
    }

    /** Creates a topic and, as the simulation does, commits offset 0 for its groups. */
    private void createTopic(Message m) throws Exception {
        int queues = Integer.parseInt(m.get("queues"));
        Method createGroup = method(admin, "createAndUpdateSubscriptionGroupConfig");
        for (var queue : m.list("partitions").stream().map(RocketAgent::queue).toList()) {
            String master;
            while ((master = brokers().getOrDefault(queue.getBrokerName(), Map.of()).get(0L)) == null) Thread.sleep(500);
            if (queue.getQueueId() == 0) admin.createAndUpdateTopicConfig(master, new TopicConfig(queue.getTopic(), queues, queues, 6));
            for (String name : m.list("groups")) {
                Object group = createGroup.getParameterTypes()[1].getConstructor().newInstance();
                method(group, "setGroupName").invoke(group, name);
                createGroup.invoke(admin, master, group);
                admin.updateConsumeOffset(master, name, queue, 0);
            }
        }
    }

    /** Waits until all brokers are registered, and the slaves have copied a topic and replicate. */
    private void awaitTopic(Message m) throws Exception {
        while (brokers().values().stream().mapToInt(Map::size).sum() < config.list("hosts").size()) Thread.sleep(500);
        for (String name : m.list("partitions")) {
            for (String broker : brokers().get(queue(name).getBrokerName()).values()) {
                while (!admin.getAllTopicConfig(broker, 10_000).getTopicConfigTable().containsKey(m.get("topic"))) Thread.sleep(500);
            }
        }
        for (var queue : m.list("partitions").stream().map(RocketAgent::queue).filter(q -> q.getQueueId() == 0).toList()) {
            var group = brokers().get(queue.getBrokerName());
            if (group.size() == 1) continue;
            long before = logEnd(group.get(0L));
            probe(queue); // RocketMQ 4 cannot be asked whether a slave is connected
            for (String broker : group.values()) {
                while (logEnd(broker) <= before) Thread.sleep(200);
            }
        }
    }

    private long logEnd(String broker) throws Exception {
        return Math.max(0, Long.parseLong(admin.fetchBrokerRuntimeStats(broker).getTable().get("commitLogMaxOffset")));
    }

    /** Stores a message without waiting for any slave. */
    private void probe(MessageQueue queue) throws Exception {
        var message = new org.apache.rocketmq.common.message.Message(queue.getTopic(), PROBE);
        message.setWaitStoreMsgOK(false);
        prober.send(message, queue, 10_000);
    }

    private void read(MessageQueue queue) throws Exception {
        var reader = configure(new DefaultMQPullConsumer("TOOLS_CONSUMER")); // a group that every broker has
        reader.setInstanceName(name(queue)); // with routes of its own, which are fresh
        reader.start();
        try {
            while (!routed(reader, queue)) Thread.sleep(500); // this client's NameServer may not have heard from the broker yet
            for (long offset = 0, end = 1; offset < end; ) {
                var pulled = reader.pull(queue, "*", offset, 32);
                if (pulled.getPullStatus() == PullStatus.FOUND) pulled.getMsgFoundList().forEach(m -> report("kept", queue, m));
                offset = pulled.getNextBeginOffset();
                end = pulled.getMaxOffset();
            }
        } finally {
            reader.shutdown();
        }
    }

    private static boolean routed(DefaultMQPullConsumer reader, MessageQueue queue) {
        try {
            return reader.fetchSubscribeMessageQueues(queue.getTopic()).contains(queue);
        } catch (MQClientException noRoute) {
            return false;
        }
    }

    private static String host(String address) throws IOException { return InetAddress.getByName(address.split(":")[0]).getHostName(); }

    @Override
    Map<String, Object> roles() {
        var roles = new TreeMap<String, Object>();
        attempt(() -> {
            var groups = brokers();
            var lagging = new TreeSet<>(config.list("hosts"));
            for (String name : config.list("partitions")) {
                var group = groups.getOrDefault(queue(name).getBrokerName(), Map.of());
                var hosts = new ArrayList<String>();
                for (String address : group.values()) hosts.add(host(address));
                if (group.containsKey(0L)) lagging.removeAll(hosts);
                roles.put("primary(" + name + ")", group.containsKey(0L) ? hosts.remove(0) : "");
                roles.put("replica(" + name + ")", String.join(",", new TreeSet<>(hosts)));
            }
            lagging.removeIf(host -> config.list("partitions").stream().noneMatch(p -> host.startsWith("broker-" + queue(p).getBrokerName())));
            roles.put("lagging", String.join(",", lagging));
        });
        return roles;
    }
}
