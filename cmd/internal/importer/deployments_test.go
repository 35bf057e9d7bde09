package importer

import (
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// inFolder returns options with which the files of a map can be opened and listed.
func inFolder(files map[string][]byte) Options {
	return Options{Open: func(name string) ([]byte, error) {
		if data, ok := files[filepath.ToSlash(name)]; ok {
			return data, nil
		}
		return nil, os.ErrNotExist
	}, List: func(folder string) (names []string, _ error) {
		prefix := strings.TrimPrefix(filepath.ToSlash(folder)+"/", "./")
		for name := range files {
			if below, ok := strings.CutPrefix(name, prefix); ok {
				names = append(names, strings.SplitAfter(below, "/")[0])
			}
		}
		slices.Sort(names)
		return slices.Compact(names), nil
	}}
}

func deployments(t *testing.T) (*txtar.Archive, map[string][]byte) {
	names, err := filepath.Glob("testdata/deployments/*.txtar")
	require.NoError(t, err)
	archive := &txtar.Archive{}
	for _, name := range names {
		part, err := txtar.ParseFile(name)
		require.NoError(t, err)
		archive.Files = append(archive.Files, part.Files...)
	}
	files := map[string][]byte{}
	for _, f := range archive.Files {
		files[f.Name] = f.Data
	}
	return archive, files
}

func givenFiles(files map[string][]byte, folder, names string) (given []File) {
	for _, name := range strings.Fields(names) {
		name = path.Join(folder, name)
		given = append(given, File{name, files[name]})
	}
	return given
}

// Each folder of the archive is a deployment. Its file "want" names the given files in its first line. Each further line
// is a list of lines of the summary, or, after "warning:" or "error:", a part of a message.
func TestDeployments(t *testing.T) {
	archive, files := deployments(t)
	for _, f := range archive.Files {
		folder, isWant := strings.CutSuffix(f.Name, "/want")
		if !isWant {
			continue
		}
		t.Run(folder, func(t *testing.T) {
			lines := strings.Split(strings.TrimSpace(string(f.Data)), "\n")
			given := givenFiles(files, folder, lines[0])
			inv, err := Read(given, inFolder(files))
			for _, line := range lines[1:] {
				if want, ok := strings.CutPrefix(line, "error: "); ok {
					require.ErrorContains(t, err, want)
					return
				}
				require.NoError(t, err)
				if want, ok := strings.CutPrefix(line, "warning: "); ok {
					require.Contains(t, warningsOf(inv), want)
				} else {
					require.Subset(t, summary(inv), strings.Split(line, ", "), warningsOf(inv))
				}
			}
			for _, c := range inv.Clusters {
				for _, f := range c.Facts {
					require.Equal(t, strings.HasSuffix(f.Kind, "broken"), Ignorable(f.Check), f.Text.En)
				}
			}
			_, problems := inv.Scenario(given, "en").Load("scenario")
			require.Empty(t, problems)
		})
	}
}

func warningsOf(inv *Inventory) string {
	out := inv.Warnings.Error()
	for _, c := range inv.Clusters {
		for _, f := range c.Facts {
			out += "\n" + f.At.String() + ": " + f.Text.En
		}
	}
	return out
}

// evaluated returns the file /out that a script writes in the pod kafka-2.
func evaluated(script string) (string, *deployment.Trace) {
	r := newReader(Options{})
	c := &deployment.Container{Hostname: "kafka-2", Command: image.InShell(&source.Tree{Text: script}), Env: source.Items{{Name: "N", Value: "3"}}}
	t := r.images.TraceOf(c)
	return strings.TrimSpace(source.Revealed(r.images.ShellOf(c, nil).ReadFile("/out").Text())), t
}

func TestShell(t *testing.T) {
	for script, want := range map[string]string{
		`A=1; export B=2; N=4; C=3 sh -c 'echo $A-$B-$C-$N'`:                                     "-2-3-4",
		`A=1; set -ea; B=2; set +o allexport; C=3; echo '$A-$B-$C' | envsubst`:                   "-2-",
		`C=3; export $(echo A=1 B=2 C); sh -c 'echo $A-$B-$C'`:                                   "1-2-3",
		`K_B=2; K_A=1; for v in ${!K_@}; do echo -n $v=${!v},; done`:                             "K_A=1,K_B=2,",
		`f() { return 3; }; f; a=$?; f; [[ a == b ]]; echo $a $?`:                                "3 1",
		`echo ${HOSTNAME##*-} ${MISSING:-7} $((N - 1))`:                                          "2 7 2",
		`hostname | awk -F- '{print $NF}'; hostname | cut -d- -f2`:                               "2\n2",
		`[[ $(hostname) =~ -([0-9]+)$ ]] && echo ${BASH_REMATCH[1]}`:                             "2",
		`for i in $(seq 1 $N); do v="$v$i,"; done; echo ${v%,}`:                                  "1,2,3",
		`for ((i = 0; i < N; i++)); do printf %s $i; done`:                                       "012",
		`case $HOSTNAME in *-0) echo master;; *) echo slave;; esac`:                              "slave",
		`f() { [ "$1" -lt 2 ] && return; echo $1; }; f 1; f 2`:                                   "2",
		`printf 'a=1\nb=2\n' | sed -e 's/^\(a\)=.*/\1=5/' -e '/^b/d' -e '$a c=3'`:                "a=5",
		`IFS=, read -r -a list <<< "a,b c"; for x in "${list[@]}" $(echo d,e); do echo $x; done`: "a\nb c\nd,e",
		`declare -i n=N+1; n+=2; echo $n; n=n*2; echo $n; n=$(probe)+1; echo $n`:                 "6\n12\n${unknown}",
		`typeset -u role; role=slave; declare -l on=TRUE; echo $role $on`:                        "SLAVE true",
		`f() { declare -i a=1+1; declare -g b=$a; }; a=x; f; a+=1; echo $a $b`:                   "x1 2",
		`case a in a) echo 1;& b) echo 2;;& c) echo 3;; a) echo 4;; *) echo 5;; esac`:            "1\n2\n4",
		`declare -A m=([b]=1 [a]=2); m[c]=3; echo ${m[a]} "${!m[@]}"`:                            "2 a b c",
		`a=([1]=x [2]=y); echo ${a[1]}`:                                                          "${unknown}",
		`set a b; env X=1 true; declare "y=4"; let "z = y * 2"; echo $2$X $z`:                    "b 8",
		`f() { case a in a) false;; esac; return; }; f || echo failed`:                           "failed",
		`echo 'x=$1; return; x=0' >| /l.sh; . /l.sh 7; echo $x`:                                  "7",
		`echo 1 > /a; rm /a >&2; echo 2 >> /a; mv /a /b; echo 3 >> /a; cat /b /a`:                "2\n3",
		`echo -n a= > /a; echo 2 >> /a; echo 3 | tee /b; cp -n /b /a; echo $(</a)`:               "3\na=2",
		`echo 'n=$N' | envsubst`:                                                                 "n=3",
		`id=$(fetch-id); echo ${id:3} $((id + 1))`:                                               "${unknown} ${unknown}",
		`role=a; if probe >&2; then role=b; fi; echo $role`:                                      "${unknown}",
		`until probe; do sleep 1; done >&2; [ -z "$REQUIRED" ] && exit 1; echo continue`:         "continue",
	} {
		got, _ := evaluated("{ " + script + "\n} > /out")
		require.Equal(t, want, got, script)
	}
}

func TestEndlessScriptsEnd(t *testing.T) {
	for _, script := range []string{`f() { f; f; }; f`, `while true; do while true; do while true; do :; done; done; done`} {
		_, trace := evaluated(script)
		require.NotEmpty(t, trace.Problems, script)
	}
}

// No part of a deployment makes the importer panic when it is missing.
func TestDeploymentsWithALineMissing(t *testing.T) {
	testflag.Campaign(t)
	archive, files := deployments(t)
	for _, f := range archive.Files {
		folder := path.Dir(f.Name)
		for files[folder+"/want"] == nil && path.Dir(folder) != "." {
			folder = path.Dir(folder)
		}
		names, _, _ := strings.Cut(string(files[folder+"/want"]), "\n")
		top, _, _ := strings.Cut(f.Name, "/")
		own := maps.Clone(files) // without the other deployments, in which searches for nearby files would spend most of the time
		maps.DeleteFunc(own, func(name string, _ []byte) bool { return !strings.HasPrefix(name, top+"/") })
		lines := strings.Split(string(f.Data), "\n")
		for i, line := range lines {
			if line == "" || path.Base(f.Name) == "want" {
				continue
			}
			own[f.Name] = []byte(strings.Join(slices.Delete(slices.Clone(lines), i, i+1), "\n"))
			require.NotPanics(t, func() { _, _ = Read(givenFiles(own, folder, names), inFolder(own)) }, "%s:%d", f.Name, i+1)
		}
	}
}

// importedFrom imports the first of some files, which are pairs of a name and a text. The others lie beside it.
func importedFrom(t *testing.T, pairs ...string) (scenario, notes string) {
	t.Helper()
	files := map[string][]byte{}
	for i := 0; i < len(pairs); i += 2 {
		files[pairs[i]] = []byte(pairs[i+1])
	}
	return imported(t, givenFiles(files, "", pairs[0]), inFolder(files))
}

func TestNoBrokerGivesEachReasonOnce(t *testing.T) {
	inv, err := Read([]File{{"compose.yaml", []byte("services:\n  a: {image: apache/rocketmq}\n")}}, Options{})
	require.Error(t, err)
	require.True(t, inv.NoBroker)
	require.Equal(t, 1, strings.Count(err.Error(), "its command starts no server"))
}

func TestUnreadModuleCallsAreNamed(t *testing.T) {
	files := map[string][]byte{"msk/main.tf": []byte("variable \"n\" {}\nresource \"aws_msk_cluster\" \"bus\" {\nnumber_of_broker_nodes = var.n\n}\n")}
	for _, name := range []string{"a", "b", "c"} {
		files["main.tf"] = append(files["main.tf"], "module \""+name+"\" {\nsource = \"./msk\"\nn = 3\n}\n"...)
	}
	inv, err := Read(givenFiles(files, "msk", "main.tf"), inFolder(files))
	require.NoError(t, err)
	var names []string
	for _, o := range inv.Clusters[0].Reading.Unread {
		names = append(names, o.Name)
	}
	require.Subset(t, names, []string{"module.b", "module.c"})
}

func TestDiscoveryBackendExplainsNodeCount(t *testing.T) {
	files := []File{{"rabbitmq.conf", []byte("cluster_partition_handling = autoheal\ncluster_formation.peer_discovery_backend = dns\n")}}
	inv, err := Read(files, Options{})
	require.NoError(t, err)
	require.Contains(t, inv.Scenario(files, "en").String(), "because cluster_formation.peer_discovery_backend is set")
}

func TestNodesCountsTheHostsOfAPlay(t *testing.T) {
	_, files := deployments(t)
	opt := inFolder(files)
	opt.Nodes = 6
	inv, err := Read(givenFiles(files, "indexed-hosts", "site.yml"), opt)
	require.NoError(t, err)
	require.Contains(t, summary(inv), "brokerGroups=5")
}

func TestNoFilesHoldNoBroker(t *testing.T) {
	inv, err := Read(nil, Options{})
	require.NoError(t, err)
	require.True(t, inv.NoBroker)
}
