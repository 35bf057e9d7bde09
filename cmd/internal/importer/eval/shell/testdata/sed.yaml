tool: sed (GNU sed) 4.9
probes:
  - in: sed -i 's/NUM.PARTITIONS=2/num.partitions=5/I' f
    out: |
      num.partitions=5
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i.orig 's/^\(min.insync.replicas\)=.*/\1=2/' f
    out: |
      num.partitions=2
      min.insync.replicas=2
      # log.dirs=/a,/b
  - in: sed -ie 's/=2/=5/' f
    out: |
      num.partitions=5
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -ir 's/=2+/=5/' f
    out: |
      num.partitions=2
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -ri 's/=(2|3)+/=\1\1/' f
    out: |
      num.partitions=22
      min.insync.replicas=33
      # log.dirs=/a,/b
  - in: sed --in-place=.n --expression='s/2/5/' f
    out: |
      num.partitions=5
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i -es/2/5/ f
    out: |
      num.partitions=5
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i.bak 's/2/5/' f; cat f.bak
    out: |
      num.partitions=2
      min.insync.replicas=3
      # log.dirs=/a,/b
      num.partitions=5
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i 's/\<replicas\>=3/replicas=2/' f
    out: |
      num.partitions=2
      min.insync.replicas=2
      # log.dirs=/a,/b
  - in: sed -i 's/s\<.*//' f
    out: |
      num.partitions=2
      min.insync.replicas=3
      # log.dirs=/a,/b
    warned: true
  - in: sed -Ei 's/=\d/=7/' f
    out: |
      num.partitions=2
      min.insync.replicas=3
      # log.dirs=/a,/b
    warned: true
  - in: sed -i 's/=[\d]/=7/; s/[[:digit:]]\+$/9/' f
    out: |
      num.partitions=9
      min.insync.replicas=9
      # log.dirs=/a,/b
  - in: sed -i 's/[(]*=[^+]/:/' f
    out: |
      num.partitions:
      min.insync.replicas:
      # log.dirs:a,/b
  - in: sed -i 's/^#\s*//; s/\w\{9,\}/x/' f
    out: |
      num.x=2
      min.insync.replicas=3
      log.dirs=/a,/b
  - in: sed -Ei 's/n|num/x/' f
    out: |
      x.partitions=2
      mix.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -Ei 's/^.*?\./x/' f
    out: |
      xpartitions=2
      xreplicas=3
      xdirs=/a,/b
  - in: sed -i 's/*/x/; s/a^/y/; s/$-/z/' f
    out: |
      num.partitions=2
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i 's/n/N/2' f
    out: |
      num.partitioNs=2
      min.iNsync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i 's/n/N/2g' f
    out: |
      num.partitioNs=2
      min.iNsyNc.replicas=3
      # log.dirs=/a,/b
  - in: sed -i 's/./X/11' f
    out: |
      num.partitXons=2
      min.insyncXreplicas=3
      # log.dirsX/a,/b
  - in: sed -i 's/x*/-/g' f
    out: |
      -n-u-m-.-p-a-r-t-i-t-i-o-n-s-=-2-
      -m-i-n-.-i-n-s-y-n-c-.-r-e-p-l-i-c-a-s-=-3-
      -#- -l-o-g-.-d-i-r-s-=-/-a-,-/-b-
  - in: sed -i 's/num/\U&/' f
    out: |
      NUM.partitions=2
      min.insync.replicas=3
      # log.dirs=/a,/b
    warned: true
  - in: sed -i 's/=/\t\&$1\n/' f
    out: |
      num.partitions	&$1
      2
      min.insync.replicas	&$1
      3
      # log.dirs	&$1
      /a,/b
  - in: sed -i 's/=/\x41/' f
    out: |
      num.partitionsA2
      min.insync.replicasA3
      # log.dirsA/a,/b
    warned: true
  - in: sed -i 's/=/\1/' f
    fails: true
    warned: true
  - in: sed -i 's|/a\|b|c|; s,a\,,z,' f
    out: |
      num.partitions=2
      min.insync.replicas=3
      # log.dirs=/z/b
  - in: sed -i 's/[/]a/x/' f
    out: |
      num.partitions=2
      min.insync.replicas=3
      # log.dirs=x,/b
    warned: true
  - in: sed -i '/num/s//x/' f
    out: |
      x.partitions=2
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i '/NUM/Id' f
    out: |
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i '1d;2d' f
    out: |
      # log.dirs=/a,/b
  - in: sed -i -e '$d' -e '$a c=3' f
    out: |
      num.partitions=2
      min.insync.replicas=3
  - in: sed -i -e '1a x=2' -e 's/2/4/' f
    out: |
      num.partitions=4
      x=2
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i -e '/^min/c\min=1' -e '1i\  top' f
    out: |2
        top
      num.partitions=2
      min=1
      # log.dirs=/a,/b
  - in: sed -i '1a a=1\nb\=2' f
    out: |
      num.partitions=2
      a=1
      b=2
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: |-
      sed -i '1a\
      a=1\
      d' f
    out: |
      num.partitions=2
      a=1
      d
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i 's/2/&\nx/; s/^x/y/' f
    out: |
      num.partitions=2
      x
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -i '/^num/!d' f
    out: |
      num.partitions=2
  - in: sed -i '1,2d' f
    out: |
      # log.dirs=/a,/b
    warned: true
  - in: sed -i '/num/{s/2/5/}' f
    out: |
      num.partitions=5
      min.insync.replicas=3
      # log.dirs=/a,/b
    warned: true
  - in: sed -i 'y/2/5/' f
    out: |
      num.partitions=5
      min.insync.replicas=3
      # log.dirs=/a,/b
    warned: true
  - in: sed -n 's/^num.*=//p' f
    out: |
      2
      num.partitions=2
      min.insync.replicas=3
      # log.dirs=/a,/b
  - in: sed -z -i 's/^min/x/' f
    out: |
      num.partitions=2
      min.insync.replicas=3
      # log.dirs=/a,/b
    warned: true
  - in: sed --posix -i 's/2\+/5/' f
    out: |
      num.partitions=2
      min.insync.replicas=3
      # log.dirs=/a,/b
    warned: true
  - in: sed -i 's/2/5/ d' f
    fails: true
    warned: true
  - in: echo 's/2/5/' > s; sed -i -f s f
    out: |
      num.partitions=5
      min.insync.replicas=3
      # log.dirs=/a,/b
