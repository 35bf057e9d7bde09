# yaml-language-server: $schema=./scenario.schema.json
name: nameserver-blackout
title: {en: "All NameServers are down, and then a broker crashes", zh: "NameServer 全部宕机，随后一个 broker 也宕机"}
lesson:
  en: >-
    Clients cache their routes, so sending and consuming continue when all NameServers are down. However, routes can
    no longer change. If a master crashes during that time, producers reach the other broker group by retrying, but
    consumers never learn that they should read from the slave. With the NameServers running, consumers recover at
    their next route refresh.
  zh: >-
    客户端会缓存路由，所以 NameServer 全部宕机不影响收发消息，但路由无法再更新。如果此时 master 宕机，生产者可以通过重试改发到另一个 broker 组，消费者却无法得知应该改从 slave 消费。NameServer 正常时，消费者在下一次刷新路由后即可恢复。
teaches: [R06, R18, R53]
seed: 1
duration: 75s
streams:
  - name: t0
    messageSize: 1KiB
    partitions: 2
    backlog: {messages: 5000}
    producers: [{count: 2, rate: 10}]
    consumers: [{count: 1, process: 20ms, pullThresholdForQueue: 10}]
hardware: cloud-ssd
systems:
  rocketmq-nameservers-only:
    model: rocketmq
    version: "4.9"
    mode: classic
    nameservers: 2
    brokerGroups: 2
    slaves: 1
  rocketmq-then-master: {like: rocketmq-nameservers-only}
  rocketmq-master-only: {like: rocketmq-nameservers-only}
faults:
  - {name: names, at: 5s, duration: 60s, action: kill, selector: namesrv, mode: all, systems: [rocketmq-nameservers-only, rocketmq-then-master]}
  - {name: master, at: 10s, duration: 50s, action: kill, selector: primary(a), systems: [rocketmq-then-master, rocketmq-master-only]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  rocketmq-nameservers-only:
    - check: write_outage == 0s
      because: {en: "producers use their cached route", zh: "生产者使用缓存的路由"}
    - check: read_outage == 0s
      because: {en: "consumers use their cached route", zh: "消费者使用缓存的路由"}
  rocketmq-then-master:
    - check: writes_stopped <= 1s
      because:
        en: "a send to the crashed group fails at once and is retried on the other group"
        zh: "发往宕机 broker 组的请求立即失败，并改发到另一组"
    - check: read_outage >= 45s
      because:
        en: "without a route update, consumers do not switch to the slave"
        zh: "路由无法更新，消费者不会切换到 slave"
  rocketmq-master-only:
    - check: read_outage <= 34s
      because:
        en: "consumers switch to the slave at their next route refresh"
        zh: "消费者在下一次刷新路由时切换到 slave"
