tool: ansible [core 2.19.15]
probes:
  - in: '{{ l | sort(reverse=true) | first }}'
    out: <3>
  - in: '{{ l | sort(true) | join }} {{ l | min }} {{ l | max }} {{ l | last }}'
    out: <321 1 3 2>
  - in: '{{ [''10'', ''9''] | sort | join('','') }} {{ [''b'', ''C'', ''a''] | sort | join }} {{ [''10'', ''9''] | max }}'
    out: <10,9 abC 9>
  - in: '{{ [''b'', ''C''] | sort(case_sensitive=true) | join }}'
    out: <Cb>
  - in: '{{ rows | sort(attribute=''n'') | map(attribute=''name'') | join }} {{ (rows | max(attribute=''n'')).name }}'
    out: <ba a>
  - in: '{{ rows | sort(attribute=''n,name'') | join('','', attribute=''name'') }}'
    out: <b,a>
    warned: true
  - in: '{{ l | select(''gt'', 1) | list | length }} {{ l | reject(''>='', 2) | join }}'
    out: <2 1>
  - in: '{{ l | select(''divisibleby'', 2) | list | length }}'
    out: <1>
    warned: true
  - in: '{{ l | select(''odd'') | list | length }}'
    out: <2>
    warned: true
  - in: '{{ rows | selectattr(''n'', ''lt'', 5) | list | length }} {{ rows | rejectattr(''rack'', ''defined'') | list | length }}'
    out: <1 1>
  - in: '{{ rows | map(attribute=''rack'', default=''x'') | join }}'
    out: <rx>
  - in: '{{ l | map(''string'') | map(''regex_replace'', ''^(.*)$'', ''h\\1'') | join('','') }}'
    out: <h3,h1,h2>
  - in: '{{ l | map(''pow'', 2) | unique | length }}'
    out: <3>
    warned: true
  - in: '{% if ''false'' %}5{% else %}2{% endif %}{% if ''0'' %}5{% endif %}{% if 0.0 %}7{% endif %}'
    out: <55>
  - in: '{% if ''3'' == n %}5{% else %}2{% endif %}'
    out: <2>
  - in: '{{ 2 if strict else 1 }} {{ 2 if quoted else 1 }} {{ 2 if capital else 1 }} {{ 2 if letter else 1 }}'
    out: <1 2 1 2>
  - in: '{{ strict }} {{ quoted }} {{ strict | lower }} {{ strict | string == ''False'' }} {{ strict == ''false'' }}'
    out: <False no false True False>
  - in: '{{ ''off'' | bool }} {{ ''YES'' | bool }} {{ 1 | bool }} {{ '''' | bool }} {{ nothing | bool }}'
    out: <False True True False False>
  - in: '{{ ''maybe'' | bool }} {{ 2 | bool }}'
    out: <False False>
  - in: '{{ octal }} {{ grouped + 1 }} {{ ratio }} {{ exponent }} {{ hex }}'
    out: <8 1001 1.5 1e3 16>
  - in: '{{ minutes }}'
    out: <90>
  - in: '{{ n / 2 }} {{ 6 / 2 }} {{ (10 / 4 * 4) | int }} {{ (n * ratio) | int }} {{ (n / 2 + 1) | int }}'
    out: <1.5 3.0 10 4 2>
  - in: '{{ -7 // 2 }} {{ -7 % 3 }} {{ -n }} {{ 2 * 3 ** 2 }}'
    out: <-4 2 -3 18>
  - in: '{{ 9999999999 * 9999999999 }}'
    out: <99999999980000000001>
    warned: true
  - in: '{{ (n / 2) | round(0, ''ceil'') | int }}'
    out: <2>
    warned: true
  - in: '{{ n | float }} {{ ''2.9'' | int }} {{ true | int }} {{ -3 | abs }}'
    out: <3.0 2 1 3>
  - in: '{{ ''11'' | int(base=2) }}'
    out: <3>
    warned: true
  - in: '{{ ''x'' | int(4) }}'
    out: <4>
  - in: '{{ digit + digit }} {{ digit | int + 1 }} {{ n ~ 1 }}'
    out: <22 3 31>
  - in: '{{ digit + 1 }}'
    fails: true
    warned: true
  - in: '{{ digit * 2 }}'
    out: <22>
    warned: true
  - in: '{{ digit > 1 }}'
    fails: true
    warned: true
  - in: '{{ ''10'' < ''9'' }} {{ 1 == 1.0 }} {{ true == 1 }} {{ nothing == '''' }} {{ [1] == [''1''] }}'
    out: <True True True False False>
  - in: '{{ 1 < n < 3 }} {{ 5 > n > 2 }}'
    out: <False True>
  - in: '{{ n and 5 }} {{ 0 and 5 }} {{ 0 or 4 }} {{ not 0 }}'
    out: <5 0 4 True>
  - in: '{{ ''3'' in l }} {{ 3 in l }} {{ ''a'' in opts }} {{ ''b'' not in ''abc'' }}'
    out: <False True True False>
  - in: '{{ missing | default(2) }} {{ '''' | default(2, true) }} {{ ''0'' | d(2, true) }} {{ missing | default(default_value=4) }}'
    out: <2 2 0 4>
  - in: '{{ n | pow(2) | default(2, true) }}'
    out: <9.0>
    warned: true
  - in: '{{ strict | ternary(1, 2) }} {{ n | ternary(true_val=1, false_val=2) }}'
    out: <2 1>
  - in: '{{ nothing | ternary(1, 2, 3) }}'
    out: <3>
    warned: true
  - in: '{{ ''aaa'' | replace(''a'', ''b'') }} {{ ''aaa'' | replace(''a'', ''b'', 1) }}'
    out: <bbb baa>
  - in: '{{ ''xax'' | trim(''x'') }} {{ '' a ''.strip() }} {{ ''xax''.strip(''x'') }}'
    out: <a a a>
  - in: '{{ ''a:b:c''.split('':'', 1) | last }} {{ '' a  b''.split() | length }}'
    out: <b:c 2>
  - in: '{{ ''Ab'' | regex_replace(''a'', ''x'', ignorecase=true) }}'
    out: <xb>
    warned: true
  - in: '{{ ''ab'' | regex_replace(''(.*)'', ''\\1:9'') }}'
    out: <ab:9:9>
    warned: true
  - in: '{{ ''ab'' | regex_replace(''$'', '':9'') }} {{ ''k12'' | regex_search(''[0-9]+'') }} {{ ''k'' | regex_search(''1'') is none }}'
    out: <ab:9 12 True>
  - in: '{{ ''k12'' | regex_search(''k(1)'', ''\\1'') | first }}'
    out: <1>
    warned: true
  - in: '{{ ''a1b2'' | regex_findall(''[0-9]'') | join }} {{ ''a.b-c'' | regex_escape }}'
    out: <12 a\.b\-c>
  - in: '{{ ''%s-%d'' % (''a'', 2) }} {{ ''%s%%'' | format(5) }} {{ ''%02d'' | format(n) }}'
    out: <a-2 5% 03>
  - in: '{{ ''%x'' % 17 }}'
    out: <11>
    warned: true
  - in: '{{ ''{1}{0}''.format(''a'', ''b'') }} {{ ''{}:{}''.format(1, 2) }}'
    out: <ba 1:2>
  - in: '{{ ''{a}''.format(a=1) }}'
    out: <1>
  - in: '{{ ''{:02d}''.format(1) }}'
    out: <01>
    warned: true
  - in: '{{ range(5, 0, -2) | join }} {{ range(n) | list | length }}'
    out: <531 3>
  - in: '{{ range(20000) | length }}'
    out: <20000>
    warned: true
  - in: '{{ l[1:] | join }} {{ l[-1] }} {{ l.0 }} {{ ''äbc''[1:] }} {{ ''äb'' | length }} {{ ''abc'' | last }}'
    out: <12 2 3 bc 2 c>
  - in: '{{ l[::-1] | first }}'
    out: <2>
    warned: true
  - in: '{{ l.index(2) }} {{ ''abc''.find(''c'') }} {{ ''abc''.startswith(''a'') }}'
    out: <2 2 True>
  - in: '{{ l.index(7) }}'
    fails: true
    warned: true
  - in: '{{ l.count(1) }}'
    out: <0>
    warned: true
  - in: '{{ ''abc''.startswith((''x'', ''y'')) }}'
    out: <False>
    warned: true
  - in: '{{ [1, [2, [3, none]]] | flatten | length }} {{ [1, [2, [3, 4]]] | flatten(levels=1) | length }}'
    out: <3 3>
  - in: '{{ [''a'', ''A'', 1, ''1''] | unique | length }} {{ [1, 1, 2] | difference([2]) | length }} {{ l | union([4, 1]) | length }}'
    out: <3 1 4>
  - in: '{{ l | zip([4, 5]) | map(''join'') | join('','') }} {{ l | product([9]) | map(''join'', '':'') | join('','') }}'
    out: <34,15 3:9,1:9,2:9>
  - in: '{{ l | zip(l, l) | first | length }}'
    out: <3>
    warned: true
  - in: '{{ opts | dictsort | first | first }} {{ (opts | dict2items)[0].key }} {{ opts.values() | join }} {{ opts.get(''z'', 4) }}'
    out: <a b 21 4>
  - in: '{{ (opts | dict2items(key_name=''k''))[0].k | default(''lost'') }}'
    out: <b>
    warned: true
  - in: '{{ (opts | combine({''a'': 5})).a }} {{ ([opts, {''a'': 6}] | combine).a }} {{ ({''x'': opts} | combine({''x'': {''c'': 1}}, recursive=true)).x | length }}'
    out: <5 6 3>
  - in: '{{ ({''x'': [1]} | combine({''x'': [2]}, list_merge=''append'')).x | length }}'
    out: <2>
    warned: true
  - in: '{{ {''a'': strict, ''b'': ratio, ''c'': digit} | to_json }} {{ (''{"a": 1}'' | from_json).a + 1 }} {{ (''a: no'' | from_yaml).a }}'
    out: '<{"a": false, "b": 1.5, "c": "2"} 2 False>'
  - in: '{{ [''a'', 1, true] }} {{ opts }}'
    out: '<[''a'', 1, True] {''b'': 2, ''a'': 1}>'
  - in: '{{ nothing }}|{{ nothing ~ ''a'' }}|{{ nothing | string }}'
    out: <|Nonea|None>
  - in: '{{ ''a/b/'' | basename }}|{{ ''a'' | dirname }}|{{ ''a'' | quote }}|{{ ''a b'' | quote }}'
    out: <||a|'a b'>
  - in: |-
      {{ 'a

      b' | indent(2) }}|{{ 'a' | indent(2, true) }}
    out: |-
      <a

        b|  a>
  - in: '{{ 1 is true }} {{ ratio is number }} {{ digit is string }} {{ 1 is sameas true }} {{ n is eq 3 }}'
    out: <False True True False True>
  - in: '{{ ''3.10'' is version(''3.9'', ''>='') }} {{ ''3.0'' is version(''3.0.0'', ''<'') }}'
    out: <True True>
  - in: '{{ ''3.0.0-rc1'' is version(''3.0.0'', ''<'', version_type=''semver'') }}'
    out: <True>
    warned: true
  - in: '{{ ''Ab'' is match(''a'', ignorecase=true) }}'
    out: <True>
    warned: true
  - in: '{% for i in l %}{{ loop.index }}{{ loop.revindex0 }}{{ loop.previtem | default(''-'') }}{{ '','' if not loop.last }}{% endfor %}'
    out: <12-,213,301>
  - in: '{% for c in ''ab'' %}{{ c }},{% endfor %}{% for c in [] %}x{% else %}y{% endfor %}'
    out: <a,b,y>
  - in: '{% set x = 1 %}{% for i in l %}{% set x = x + 1 %}{{ x }}{% endfor %}{{ x }}'
    out: <2221>
  - in: '{% set ns = namespace(n=0) %}{% for i in l %}{% set ns.n = ns.n + i %}{% endfor %}{{ ns.n }}'
    out: <6>
  - in: '{% set a = [] %}{% for i in l %}{% set _ = a.append(i) %}{% endfor %}{{ a | length }}'
    out: <3>
  - in: '{% set a = [1, 2] %}{% set _ = a.pop() %}{{ a | length }}'
    out: <1>
    warned: true
  - in: '{% set n, m = 1, 2 %}{{ n }}'
    out: <1>
    warned: true
  - in: '{% set n | upper %}a{% endset %}{{ n }}'
    out: <A>
    warned: true
  - in: '{% filter upper %}a{% endfilter %}'
    out: <A>
    warned: true
  - in: '{% with n = 5 %}{{ n }}{% endwith %}'
    out: <5>
  - in: '{% macro m(a) %}{{ a }}{% endmacro %}{{ m(1) }}'
    out: <1>
    warned: true
  - in: |-
      {% if n %}
      a
      {% endif +%}
      b {#- c -#} d{% raw %}{{ e }}{% endraw %}
    out: |-
      <a

      bd{{ e }}>
  - in: '{% if n %}a'
    fails: true
    warned: true
  - in: '{{ ''\x41'' }}'
    out: <A>
    warned: true
  - in: '{{ sum + 1 }} {{ text + ''1'' }}'
    out: <5 301>
  - in: '{{ numbered[1] }} {% for k in numbered %}{{ k + 1 }}{% endfor %}'
    out: <a 2>
  - in: '{{ 1_000 }} {{ 1e3 }}'
    out: <1000 1000.0>
    warned: true
  - in: '{% set a = [] %}{% for i in l %}{{ a.append(i) if i > 1 }}{% endfor %}{{ a | length }}'
    out: <2>
  - in: '{% set a = [] %}{% for i in l %}{% if a.append(i) %}{% endif %}{% endfor %}{{ a | length }}'
    out: <3>
  - in: '{{ n is string and n.startswith(''a'') }} {{ opts.items() | sort | first | first }}'
    out: <False a>
  - in: '{{ ratio is float }} {{ n is float }} {{ n is integer }} {{ strict is integer }}'
    out: <True False True False>
