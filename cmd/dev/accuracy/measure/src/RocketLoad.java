import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** RocketMQ's clients. Only SEND_OK is an acknowledgement. A SYNC_MASTER treats a message that does not ask to wait as an ASYNC_MASTER does. */
class RocketLoad extends Load implements RPCHook {
    /** The constant moved to another package in RocketMQ 5. */
    private static final int PULL_MESSAGE = 11;

    private final LongAdder requests = counter("requests"), fetches = counter("fetches");
    private DefaultMQAdminExt admin;

    public static void main(String[] args) throws Exception { new RocketLoad().serve(); }

    private <T extends ClientConfig> T configure(T client, boolean tls) {
        client.setNamesrvAddr("namesrv-1:9876");
        client.setUseTLS(tls);
        return client;
    }

    @Override
    void create() throws Exception {
        if (admin == null) (admin = configure(new DefaultMQAdminExt(10_000), false)).start();
        int masters = shape.number("masters"), queues = shape.list("replicas").size() / masters;
        while (findMasters().size() < masters) Thread.sleep(200);

        for (String master : findMasters()) admin.createAndUpdateTopicConfig(master, new TopicConfig(shape.get("topic"), queues, queues, 6));
        while (countRoutes() < masters) Thread.sleep(50);
    }

    private List<String> findMasters() throws Exception {
        return admin.examineBrokerClusterInfo().getBrokerAddrTable().values().stream()
            .map(group -> group.getBrokerAddrs().get(0L)).filter(address -> address != null).toList();
    }

    private int countRoutes() throws Exception {
        try {
            return admin.examineTopicRouteInfo(shape.get("topic")).getQueueDatas().size();
        } catch (MQClientException noRoute) {
            return 0;
        }
    }

    @Override
    Sender openProducer(int index) throws Exception {
        String topic = shape.get("topic");
        var producer = configure(new DefaultMQProducer(topic), shape.is("tls"));
        producer.setCompressMsgBodyOverHowmuch(Integer.MAX_VALUE);
        producer.setSendMsgTimeout(30_000);
        producer.setSendLatencyFaultEnable(shape.is("set.sendLatencyFaultEnable"));
        producer.start();
        opened.push(producer::shutdown);
        while (!replicates(producer)) Thread.sleep(50);

        boolean waits = shape.is("wait");
        return (messages, outcome) -> {
            var callback = new SendCallback() {
                @Override
                public void onSuccess(SendResult result) { outcome.report(messages, result.getSendStatus() == SendStatus.SEND_OK); }

                @Override
                public void onException(Throwable error) { outcome.report(messages, false); }
            };
            var batch = new ArrayList<Message>();
            while (batch.size() < messages) batch.add(new Message(topic, "", "", 0, body, waits));

            requests.increment();
            if (messages == 1) producer.send(batch.get(0), callback);
            else producer.send(batch, callback);
        };
    }

    /** Reports whether every queue takes a message, and its slaves confirm it. */
    private boolean replicates(DefaultMQProducer producer) throws Exception {
        try {
            for (var queue : producer.fetchPublishMessageQueues(shape.get("topic"))) {
                if (producer.send(new Message(shape.get("topic"), body), queue).getSendStatus() != SendStatus.SEND_OK) return false;
            }
            return true;
        } catch (MQClientException | MQBrokerException notYet) {
            return false;
        }
    }

    @Override
    @SuppressWarnings("deprecation") // no other method rebalances at once
    void openConsumers(int count) throws Exception {
        var group = new ArrayList<DefaultMQPushConsumer>();
        while (group.size() < count) group.add(openConsumer());

        int share = shape.list("replicas").size() / count;
        for (boolean balanced = false; !balanced; Thread.sleep(100)) {
            balanced = true;
            for (var consumer : group) {
                var inner = consumer.getDefaultMQPushConsumerImpl();
                inner.doRebalance();
                var queues = inner.getRebalanceImpl().getProcessQueueTable().keySet();
                balanced &= queues.stream().filter(queue -> queue.getTopic().equals(shape.get("topic"))).count() == share;
            }
        }
    }

    private DefaultMQPushConsumer openConsumer() throws Exception {
        var consumer = configure(new DefaultMQPushConsumer("of-" + shape.get("topic"), this, new AllocateMessageQueueAveragely()), shape.is("tls"));
        consumer.setConsumeThreadMin(shape.number("threads"));
        consumer.setConsumeThreadMax(shape.number("threads"));
        consumer.subscribe(shape.get("topic"), "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            delivered.add(messages.size());
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });

        consumer.start();
        opened.push(consumer::shutdown);
        return consumer;
    }

    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {
        if (request.getCode() == PULL_MESSAGE) fetches.increment();
    }

    @Override
    public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {}
}
