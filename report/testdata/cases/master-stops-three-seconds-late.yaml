# A shutdown takes 5 to 5.6 s, and 3 s more if the second listener misses its last event. Clients refresh their routes every second.
name: master-stops-three-seconds-late
duration: 30s
streams:
  - {name: t, producers: [{count: 1, rate: 20}], consumers: [{count: 1}]}
systems:
  rocketmq:
    version: "5.5"
    mode: controller
    controllers: 1
    slaves: 1
    producer: {pollNameServerInterval: 1000}
    consumer: {pollNameServerInterval: 1000}
faults:
  - {at: 8s, duration: 16s, action: stop, selector: broker-a-0}
x-race:
  - {outage: write, length: 7..}
x-must:
  - {outage: write, length: 8..9.7}
