# A limit of 0 is a limit, and not the broker's default of 16 retries (asyncConsumerSendMsgBack).
name: no-retries
title: With maxReconsumeTimes=0, a message that fails is a dead letter at once
duration: 20s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t0, partitions: 1, producers: [{rate: 50}], consumers: [{fail: 20%, maxReconsumeTimes: 0}]}]
expect:
  all:
    - lost == 0
    - {check: skipped in 140..260, because: "a fifth of 1,000 messages fail, give or take five standard deviations, and none is retried"}
