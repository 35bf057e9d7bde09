# row: 39, 40
name: row-39-disk-75
title: The master's disk is fuller than diskMaxUsedSpaceRatio, or than the ratio of forced cleaning
seed: 1
duration: 120s
slo: 200ms # so that short interruptions count
systems:
  expired: {model: rocketmq, version: "4.9", slaves: 0, broker: {mappedFileSizeCommitLog: 262144, fileReservedTime: 0}, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 40}], consumers: [{count: 1, start: drain}]}]}
  kept: {like: expired, broker: {fileReservedTime: 72}}
  forced: {like: kept}
  not-forced: {like: kept, broker: {cleanFileForciblyEnable: false}}
faults:
  - {name: fuller-than-75, at: 70s, duration: 40s, action: disk-full, fill: 78%, selector: primary, systems: [expired, kept]}
  - {name: fuller-than-85, at: 70s, duration: 40s, action: disk-full, fill: 87%, selector: primary, systems: [forced, not-forced]}
expect:
  all:
    - {check: writes_stopped == 0s, because: sends are refused above 90 % only}
    - lost.retention == lost
  expired:
    - {check: lost in 200..4800, because: "files of 230 messages go at any hour of the day when they are older than fileReservedTime, read or not, ten each 10 s, but for the last one"}
  kept:
    - {check: lost == 0, because: nothing is older than 72 hours}
  forced:
    - {check: lost in 200..4800, because: "above 85 % the oldest files go whatever their age"}
  not-forced:
    - {check: lost == 0, because: cleanFileForciblyEnable=false keeps to the age}
