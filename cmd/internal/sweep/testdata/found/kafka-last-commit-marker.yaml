# The last transaction is acknowledged before its commit markers are written. Its records are not lost.
name: kafka-last-commit-marker
duration: 3s
systems:
  kafka: {version: "3.9", coordination: zookeeper, producer: {transactional.id: tx}, consumer: {isolation.level: read_committed}}
streams: [{name: t0, producers: [{rate: 29}]}]
expect: {all: [lost == 0]}
