# The master is back, without its slave, while the producer still retransmits on its connection from before the power loss.
name: connection-from-before-the-reboot
seed: 6
duration: 35s
boot: {os: 1s}
systems:
  rocketmq: {version: "4.9", broker: {brokerRole: SYNC_MASTER}, producer: {sendMsgTimeout: 60000}}
streams: [{name: t, partitions: 1, producers: [{rate: 20, send: async}]}]
faults:
  - {at: 2s, duration: 14s, action: power-loss, selector: broker-a-0}
  - {at: 3s, duration: 30s, action: kill, selector: broker-a-1}
