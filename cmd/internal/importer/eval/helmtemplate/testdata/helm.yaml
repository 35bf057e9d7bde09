tool: v4.2.0+conda-forge+g3e5ed4b
probes:
  - in: '{{ if .Values.strict }}2{{ else }}1{{ end }} {{ .Values.capital }} {{ .Values.letter }} {{ .Values.quoted }}'
    out: 1 false true no
  - in: '{{ .Values.ratio }} {{ kindOf .Values.ratio }} {{ gt .Values.ratio 1.0 }} {{ int .Values.ratio }} {{ .Values.zero | default 2 }}'
    out: 1.5 float64 true 1 2
  - in: '{{ .Values.octal }} {{ .Values.hex }} {{ .Values.grouped }} {{ .Values.exponent }}'
    out: 8 16 1000 1000
  - in: '{{ .Values.large | int64 }} {{ kindOf .Values.large }} {{ toYaml .Values.large }} {{ toJson .Values.large }}'
    out: 1048576 float64 1048576 1048576
  - in: '{{ .Values.large }} {{ .Values.large | quote }}'
    out: 1.048576e+06 "1.048576e+06"
    warned: true
  - in: '{{ eq .Values.count 3 }}'
    fails: true
    warned: true
  - in: '{{ printf "%d" .Values.count }}'
    out: '%!d(float64=3)'
  - in: '{{ sub .Values.count 1 }} {{ div .Values.count 2 }} {{ min 2 .Values.count }} {{ add1 "2" }} {{ max 1 "4" }}'
    out: 2 1 2 3 4
  - in: '{{ int "010" }} {{ int "0x10" }} {{ int "3.0" }} {{ int true }} {{ atoi "010" }} {{ int64 "x" }}'
    out: 8 16 3 1 10 0
  - in: '{{ add "3.0" 1 }} {{ mul "010" 2 }}'
    out: 4 16
  - in: '{{ mulf 1.5 2 }}'
    out: "3"
    warned: true
  - in: '{{ ceil 1.5 }} {{ floor 1.5 }} {{ round 1.55 1 }} {{ float64 "1.5" }}'
    out: 2 1 1.6 1.5
  - in: '{{ (merge .Values.own .Values.common).isr }}'
    out: "3"
  - in: '{{ merge (dict "a" false "b" 0 "c" 1) (dict "a" true "b" 2 "c" 3) | toJson }}'
    out: '{"a":true,"b":2,"c":1}'
  - in: '{{ mergeOverwrite (dict "a" (dict "x" 1) "b" 2) (dict "a" 5 "b" 0) | toJson }}'
    out: '{"a":5,"b":0}'
  - in: '{{ mergeOverwrite (dict "a" (dict "x" 1)) (dict "a" (dict "y" 2)) | toJson }}'
    out: '{"a":{"x":1,"y":2}}'
  - in: '{{ $a := dict "l" (list (dict "x" 1)) }}{{ $_ := set (first (deepCopy $a).l) "x" 2 }}{{ toJson $a }}'
    out: '{"l":[{"x":1}]}'
  - in: '{{ semverCompare "<=3.8" "3.8.1" }} {{ semverCompare "3.0 - 3.9" "3.8.0" }} {{ semverCompare ">3.8" "3.8.1" }}'
    out: true true false
  - in: '{{ semverCompare ">=3.0" "3.8.0-debian" }} {{ semverCompare ">=3.0-0" "3.8.0-debian" }} {{ semverCompare "^0.2" "0.3.0" }}'
    out: false true false
  - in: '{{ semverCompare ">=3" "latest" }}'
    fails: true
    warned: true
  - in: '{{ (semver "3.8.1").Minor }}'
    out: "8"
  - in: '{{ repeat 300 "a" | len }}'
    out: "300"
  - in: '{{ until 3 }} {{ until -2 }} {{ untilStep 5 0 -2 }}'
    out: '[0 1 2] [0 -1] [5 3 1]'
  - in: '{{ until 20000 | len }}'
    out: "20000"
    warned: true
  - in: '{{ seq 3 }}'
    out: 1 2 3
    warned: true
  - in: '{{ snakecase "minInsyncReplicas" }} {{ kebabcase "a_b c" }} {{ nospace "a b" }}'
    out: min_insync_replicas a-b-c ab
  - in: '{{ snakecase "minISRCount" }}'
    out: min_isr_count
  - in: '{{ snakecase "log4jLevel" }}'
    out: log_4j_level
  - in: '{{ camelcase "a_b" }}'
    out: AB
  - in: '{{ toYaml (dict "a" (dict "b" 1)) }} {{ toYaml (list 1 "no" "2") }}'
    out: |-
      a:
        b: 1 - 1
      - "no"
      - "2"
  - in: '{{ (fromYaml "a: off").a }} {{ fromYamlArray "[1, yes]" }} {{ (fromJson "{\"a\": 1}").a }}'
    out: false [1 true] 1
  - in: '{{ hasKey (fromYaml "[") "Error" }}'
    out: "true"
  - in: '{{ hasKey (fromJson "[") "Error" }}'
    out: "true"
  - in: '{{ .Values.missing }}|{{ .Values.missing | quote }}|{{ .Values.missing | toString }}|{{ coalesce 0 "" 2 }}'
    out: '||<nil>|2'
  - in: '{{ .Values.missing.below }}'
    fails: true
    warned: true
  - in: '{{ required "set it" .Values.missing }}'
    fails: true
    warned: true
  - in: '{{ fail "no" }}'
    fails: true
    warned: true
  - in: '{{ tpl "{{ .Values.count }}" . }} {{ dig "a" "b" 4 .Values.own }} {{ ternary 1 2 .Values.strict }}'
    out: 3 4 2
  - in: '{{ define "a" }}{{ . }}!{{ end }}{{ template "a" "x" | upper }} {{ include "a" 1 }}'
    out: X! 1!
  - in: '{{ define "a" }}x{{ . }}{{ end }}{{ template "a" "y" | upper }}'
    out: xY
  - in: '{{ .Release.IsUpgrade }} {{ .Release.IsInstall }} {{ .Chart.Version }} {{ .Chart.Description }} {{ .Chart.Annotations.isr }}'
    out: false true 1.2.3 A bus 2
  - in: '{{ lookup "v1" "Secret" "a" "b" | len }}'
    out: "0"
  - in: '{{ randAlphaNum 5 | len }}'
    out: "5"
  - in: '{{ sha512sum "a" | trunc 4 }} {{ sha256sum "a" | trunc 4 }}'
    out: 1f40 ca97
  - in: '{{ .Files.Get "conf/a.txt" }} {{ .Files.Lines "none" | len }} {{ (.Files.Glob "conf/*").AsConfig }}'
    out: 'a=1 0 a.txt: a=1'
  - in: '{{ .Files.Glob "**.txt" | len }}'
    out: "1"
    warned: true
  - in: '{{ .Files.Glob "conf/{a,b}.txt" | len }}'
    out: "1"
    warned: true
  - in: '{{ keys .Values.common | sortAlpha }} {{ list 1 1 2 | uniq }} {{ regexReplaceAll "a(.)" "ab" "${1}" }} {{ trunc -1 "ab" }}'
    out: '[acks isr] [1 2] b b'
