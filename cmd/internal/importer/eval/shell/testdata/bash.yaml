tool: GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)
probes:
  - in: seq 3; seq 2 2 6; seq 5 4
    out: |
      1
      2
      3
      2
      4
      6
  - in: for i in $(seq 300); do n=$i; done; echo $n
    out: |
      300
    warned: true
  - in: seq 1 1 3 4
    fails: true
    warned: true
  - in: seq -s, 3
    out: |
      1,2,3
    warned: true
  - in: i=0; while [ $i -lt 300 ]; do i=$((i+1)); done; echo $i
    out: |
      300
    warned: true
  - in: for i in {1..300}; do n=$i; done; echo $n
    out: |
      300
    warned: true
  - in: for ((i=0; i<300; i++)); do :; done; echo $i
    out: |
      300
    warned: true
  - in: a=x; for i in {1..17}; do a=$a$a; done; echo ${#a}
    out: |
      131072
    warned: true
  - in: echo a > a; for i in {1..15}; do cat a a > b; cat b > a; done; echo z >> a; grep -c z a
    out: |
      1
    warned: true
  - in: 'echo a | cut -d: -f2; echo a:b | cut -d : -f 2'
    out: |
      a
      b
  - in: 'echo a:b:c | cut -d: -f2 --complement'
    out: |
      a:c
    warned: true
  - in: 'echo a | cut -s -d: -f1'
    warned: true
  - in: echo 'a b' | awk '{print $0}'; echo 'a  b' | awk -F' ' '{print $2}'
    out: |
      a b
      b
  - in: echo a-b.c | awk -F'[-.]' '{print $2}'
    out: |
      b
    warned: true
  - in: echo abc | rev | tr a x; basename /a/b
    out: |
      cbx
      b
  - in: echo abc | tr a-z A-Z
    out: |
      ABC
    warned: true
  - in: expr 010 + 1; expr 7 / 2
    out: |
      11
      3
  - in: expr 1 - 1 || echo zero
    out: |
      0
      zero
  - in: echo a | cat -n
    out: |2
           1	a
    warned: true
  - in: echo a1 | grep -c '\d'
    fails: true
    warned: true
  - in: echo a12 | grep -oP '\d+'; echo ab | grep -oE 'a|ab'; echo a12 | grep -o '[0-9]*'
    out: |
      12
      ab
      12
  - in: echo A | grep -i a
    out: |
      A
  - in: if echo A | grep -qi b; then n=1; else n=2; fi; echo $n
    out: |
      2
  - in: echo a > a; echo a > b; grep a a b
    out: |
      a:a
      b:a
    warned: true
  - in: echo -e 'a\x41\tb'; echo -E a
    out: |
      aA	b
      a
  - in: printf '%03d %s\n' 1 a 2 b; printf -- '%s\n' x
    out: |
      001 a
      002 b
      x
  - in: printf '%.1f\n' 2
    out: |
      2.0
    warned: true
  - in: read -n 1 a <<< 23; echo $a
    out: |
      2
    warned: true
  - in: read -d , a <<< 2,3; echo $a
    out: |
      2
    warned: true
  - in: read <<< 2; echo $REPLY; read a <<< 'x\y'; echo $a
    out: |
      2
      xy
  - in: f() { echo 1; }; f=2; unset -f f; echo $f
    out: |
      2
  - in: a=(1 2 3); unset 'a[1]'; echo ${#a[@]}
    out: |
      2
    warned: true
  - in: set -- a b; shift 3; echo $#
    out: |
      2
  - in: set -e -- a b; echo $2
    out: |
      b
  - in: shopt -s nocasematch; [[ a == A ]] && echo same
    out: |
      same
    warned: true
  - in: set -o pipefail; false | true; echo $?
    out: |
      1
  - in: export A=1; env -u A sh -c 'echo "[$A]"'
    out: |
      []
    warned: true
  - in: export A=1; env -i /bin/sh -c 'echo "[$A]"'
    out: |
      []
    warned: true
  - in: '[[ abc =~ "a.c" ]] && echo 1 || echo 2'
    out: |
      2
  - in: '[[ ab =~ a|ab ]]; echo ${BASH_REMATCH[0]}'
    out: |
      ab
  - in: '[[ 010 -eq 8 ]] && echo 1 || echo 2'
    out: |
      1
  - in: '[[ b < a ]] && echo 1 || echo 2'
    out: |
      2
    warned: true
  - in: '[[ a == @(a|b) ]] && echo 1 || echo 2'
    out: |
      1
    warned: true
  - in: ': > e; [ -s e ] && echo 1 || echo 2'
    out: |
      2
  - in: echo a > e; rm e >&2; [ -f e ] && echo 1 || echo 2
    out: |
      2
  - in: echo abc > e; truncate -s 2 e; cat e
    out: ab
    warned: true
  - in: a=1; a=2 & wait; echo $a
    out: |
      1
  - in: |-
      cat <<-X
      	a
      	X
    out: |
      a
  - in: exec 3> e.conf; echo a >&3; cat e.conf
    out: |
      a
    warned: true
  - in: (exec > e.conf; echo a); echo b; cat e.conf
    out: |
      b
      a
    warned: true
  - in: a=kafka-12; echo ${a##*-} ${a^^} ${a:1:2} ${a/k/c} ${b:-7} $((2**3 % 5))
    out: |
      12 KAFKA-12 af cafka-12 7 3
  - in: declare -i n=1+1; n+=2; declare -A m=([a]=2); echo $n ${m[a]}
    out: |
      4 2
  - in: case a in a) echo 1;& b) echo 2;;& c) echo 3;; *) echo 5;; esac
    out: |
      1
      2
      5
  - in: f() { local a=2; return 3; }; a=1; f; echo $? $a
    out: |
      3 1
  - in: for i in 1 2; do for j in 1 2; do continue 2; done; echo no; done; echo $i$j
    out: |
      21
