tool: v5.8.1
probes:
  - in: 'patches: [{target: {kind: Kafka}, patch: ''[{op: replace, path: /spec/config/isr, value: 2}]''}]'
    fails: true
    warned: true
  - in: 'patches: [{target: {kind: Kafka}, patch: "- {op: replace, path: /spec/config/isr, value: 2}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[isr:2] list:[map[name:a] map[name:b]]]]
  - in: 'patches: [{target: {kind: Kafka, version: v1beta1}, patch: "- {op: replace, path: /spec/config/isr, value: 2}"}]'
    out: 3 resources
    warned: true
  - in: 'patches: [{target: {group: kafka.strimzi.io, version: v1beta2}, patch: "- {op: replace, path: /spec/config/isr, value: 2}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[isr:2] list:[map[name:a] map[name:b]]]]
  - in: 'patches: [{target: {kind: Kafka, namespace: prod}, patch: "- {op: replace, path: /spec/config/isr, value: 2}"}]'
    out: 3 resources
    warned: true
  - in: 'patches: [{target: {kind: Kafka, namespace: default}, patch: "- {op: replace, path: /spec/config/isr, value: 2}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[isr:2] list:[map[name:a] map[name:b]]]]
  - in: 'patches: [{target: {name: b.s}, patch: "- {op: replace, path: /spec/config/isr, value: 2}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[isr:2] list:[map[name:a] map[name:b]]]]
  - in: 'patches: [{target: {labelSelector: ''tier in (a, b)''}, patch: "- {op: replace, path: /spec/config/isr, value: 2}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[isr:2] list:[map[name:a] map[name:b]]]]
  - in: 'patches: [{target: {labelSelector: ''tier>1''}, patch: "- {op: replace, path: /spec/config/isr, value: 2}"}]'
    out: 3 resources
    warned: true
  - in: 'patches: [{target: {kind: Kafka, labelSelector: ''!tier''}, patch: "- {op: replace, path: /spec/config/isr, value: 2}"}]'
    out: 3 resources
    warned: true
  - in: 'patches: [{target: {kind: Kafka}, patch: "- {op: test, path: /spec/config/isr, value: 9}\n- {op: remove, path: /spec/config}"}]'
    fails: true
    warned: true
  - in: 'patches: [{target: {kind: Kafka}, patch: "- {op: test, path: /spec/config/isr, value: 3}\n- {op: remove, path: /spec/config/isr}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[] list:[map[name:a] map[name:b]]]]
  - in: 'patches: [{target: {kind: Kafka}, patch: "- {op: remove, path: /spec/config/isr, value: 1}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[] list:[map[name:a] map[name:b]]]]
  - in: 'patches: [{target: {kind: Kafka}, patch: "- {op: remove, path: /spec/none}"}]'
    fails: true
    warned: true
  - in: 'patches: [{target: {kind: Kafka}, patch: "- {op: replace, path: /spec/none, value: 1}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[isr:3] list:[map[name:a] map[name:b]] none:1]]
  - in: 'patches: [{target: {kind: Kafka}, patch: "- {op: copy, from: /spec/config/isr, path: /spec/n}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[isr:3] list:[map[name:a] map[name:b]] n:3]]
    warned: true
  - in: 'patches: [{target: {kind: Kafka}, patch: "- {op: add, path: /spec/list/-, value: {name: c}}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[isr:3] list:[map[name:a] map[name:b] map[name:c]]]]
  - in: 'patches: [{target: {kind: Kafka}, patch: "- {op: add, path: /spec/a~1b, value: 1}"}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[a/b:1 config:map[isr:3] list:[map[name:a] map[name:b]]]]
  - in: 'patches: [{patch: ''{apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, metadata: {name: bus}, spec: {config: {isr: null, a: 1}, list: [{name: c}]}}''}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[a:1] list:[map[name:c]]]]
  - in: 'patches: [{patch: ''{apiVersion: kafka.strimzi.io/v1beta1, kind: Kafka, metadata: {name: bus}, spec: {a: 1}}''}]'
    fails: true
    warned: true
  - in: 'patches: [{patch: ''{apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, metadata: {name: bus, namespace: prod}, spec: {a: 1}}''}]'
    fails: true
    warned: true
  - in: 'patches: [{patch: ''{apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, metadata: {name: b.s}, spec: {a: 1}}''}]'
    fails: true
    warned: true
  - in: 'patches: [{patch: ''{apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, metadata: {name: bus}, spec: {config: {$patch: replace, a: 1}}}''}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[a:1] list:[map[name:a] map[name:b]]]]
  - in: 'patches: [{patch: ''{apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, metadata: {name: bus}, $patch: delete}''}]'
    out: 2 resources
  - in: 'patches: [{target: {kind: StatefulSet}, patch: ''{kind: X, metadata: {name: x}, spec: {template: {spec: {containers: [{name: mq, env: [{name: B, value: z}, {name: C, value: z}]}]}}}}''}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:mq] spec:map[template:map[spec:map[containers:[map[env:[map[name:B value:z] map[name:C value:z] map[name:A value:a]] image:kafka:3.8 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
  - in: 'patches: [{target: {kind: StatefulSet}, patch: ''{kind: X, metadata: {name: x}, spec: {template: {spec: {containers: [{name: mq, env: [{name: A, $patch: delete}, {name: Z, $patch: delete}]}]}}}}''}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:mq] spec:map[template:map[spec:map[containers:[map[env:[map[name:B value:b]] image:kafka:3.8 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
  - in: 'patches: [{target: {kind: StatefulSet}, patch: ''{kind: X, metadata: {name: x}, spec: {template: {spec: {containers: [{name: mq, env: [{name: C, value: z}, {$patch: replace}]}]}}}}''}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:mq] spec:map[template:map[spec:map[containers:[map[env:[map[name:C value:z]] image:kafka:3.8 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
  - in: 'patches: [{target: {kind: StatefulSet}, patch: ''{kind: X, metadata: {name: x}, spec: {template: {spec: {containers: [{name: mq, env: []}]}}}}''}]'
    out: 3 resources
  - in: 'patches: [{target: {kind: StatefulSet}, patch: ''{kind: X, metadata: {name: x}, spec: {template: {spec: {containers: [{name: mq, ports: [{containerPort: 2}]}]}}}}''}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:mq] spec:map[template:map[spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka:3.8 name:mq ports:[map[containerPort:2] map[containerPort:1 name:a]]]]]]]]
  - in: 'patches: [{target: {kind: StatefulSet}, patch: ''{kind: X, metadata: {name: x}, spec: {template: {spec: {containers: [{name: mq, ports: [{containerPort: 1, name: b}]}]}}}}''}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:mq] spec:map[template:map[spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka:3.8 name:mq ports:[map[containerPort:1 name:b]]]]]]]]
  - in: 'patches: [{target: {kind: StatefulSet}, options: {allowNameChange: true}, patch: ''{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: x}}''}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:x] spec:map[template:map[spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka:3.8 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
    warned: true
  - in: 'replicas: [{name: mq, count: 5}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:mq] spec:map[replicas:5 template:map[spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka:3.8 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
  - in: 'replicas: [{name: bus, count: 5}]'
    fails: true
    warned: true
  - in: 'images: [{name: kafka, newTag: ''4.0''}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:mq] spec:map[template:map[spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka:4.0 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
  - in: 'images: [{name: kafka, newName: own}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:mq] spec:map[template:map[spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:own:3.8 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
  - in: 'images: [{name: kafka, digest: ''sha256:ab''}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:mq] spec:map[template:map[spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka@sha256:ab name:mq ports:[map[containerPort:1 name:a]]]]]]]]
  - in: 'images: [{name: ''kaf.*'', newTag: ''4.0''}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:mq] spec:map[template:map[spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka:4.0 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
  - in: |-
      namePrefix: a-
      namespace: prod
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[name:a-mq namespace:prod] spec:map[template:map[spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka:3.8 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:a-bus namespace:prod] spec:map[config:map[isr:3] list:[map[name:a] map[name:b]]]]
      map[apiVersion:v1 data:map[a:1] kind:ConfigMap metadata:map[name:a-conf namespace:prod]]
  - in: 'commonLabels: {a: b}'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[labels:map[a:b] name:mq] spec:map[selector:map[matchLabels:map[a:b]] template:map[metadata:map[labels:map[a:b]] spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka:3.8 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[a:b tier:a] name:bus] spec:map[config:map[isr:3] list:[map[name:a] map[name:b]]]]
      map[apiVersion:v1 data:map[a:1] kind:ConfigMap metadata:map[labels:map[a:b] name:conf]]
  - in: 'labels: [{pairs: {a: b}, includeSelectors: true}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[labels:map[a:b] name:mq] spec:map[selector:map[matchLabels:map[a:b]] template:map[metadata:map[labels:map[a:b]] spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka:3.8 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[a:b tier:a] name:bus] spec:map[config:map[isr:3] list:[map[name:a] map[name:b]]]]
      map[apiVersion:v1 data:map[a:1] kind:ConfigMap metadata:map[labels:map[a:b] name:conf]]
  - in: 'labels: [{pairs: {a: b}, includeTemplates: true}]'
    out: |-
      3 resources
      map[apiVersion:apps/v1 kind:StatefulSet metadata:map[labels:map[a:b] name:mq] spec:map[template:map[metadata:map[labels:map[a:b]] spec:map[containers:[map[env:[map[name:A value:a] map[name:B value:b]] image:kafka:3.8 name:mq ports:[map[containerPort:1 name:a]]]]]]]]
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[a:b tier:a] name:bus] spec:map[config:map[isr:3] list:[map[name:a] map[name:b]]]]
      map[apiVersion:v1 data:map[a:1] kind:ConfigMap metadata:map[labels:map[a:b] name:conf]]
  - in: 'configMapGenerator: [{name: conf, behavior: merge, literals: [''b="2"'']}]'
    out: |-
      3 resources
      map[apiVersion:v1 data:map[a:1 b:2] kind:ConfigMap metadata:map[name:conf]]
  - in: 'configMapGenerator: [{name: conf, behavior: replace, envs: [a.env]}]'
    out: |-
      3 resources
      map[apiVersion:v1 data:map[b:"2" # $c] kind:ConfigMap metadata:map[name:conf]]
  - in: 'configMapGenerator: [{name: conf, literals: [b=2]}]'
    fails: true
    warned: true
  - in: 'replacements: [{source: {kind: ConfigMap, fieldPath: data.a}, targets: [{select: {kind: Kafka}, fieldPaths: [spec.config.isr]}]}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[isr:1] list:[map[name:a] map[name:b]]]]
  - in: 'replacements: [{source: {kind: ConfigMap, fieldPath: data.a}, targets: [{select: {kind: Kafka, version: v1}, fieldPaths: [spec.config.isr]}]}]'
    out: 3 resources
    warned: true
  - in: 'replacements: [{source: {kind: ConfigMap, fieldPath: data.a}, targets: [{select: {kind: Kafka}, fieldPaths: [''spec.list.[name=b].x''], options: {create: true}}]}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bus] spec:map[config:map[isr:3] list:[map[name:a] map[name:b x:1]]]]
  - in: 'replacements: [{source: {kind: ConfigMap, fieldPath: data.a}, targets: [{select: {kind: Kafka}, fieldPaths: [spec.none, spec.config.isr]}]}]'
    fails: true
    warned: true
  - in: 'replacements: [{source: {kind: ConfigMap, fieldPath: data.a}, targets: [{select: {kind: Kafka}, fieldPaths: [metadata.name], options: {delimiter: u, index: 1}}]}]'
    out: |-
      3 resources
      map[apiVersion:kafka.strimzi.io/v1beta2 kind:Kafka metadata:map[labels:map[tier:a] name:bu1] spec:map[config:map[isr:3] list:[map[name:a] map[name:b]]]]
