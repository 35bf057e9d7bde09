package unread

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file searches the text of the given files and their neighbours for what changes a cluster and was not read. It
// knows no format, so it also finds what a reader has overlooked.

// statement is a kind of text that changes the topics, queues, policies or settings of a product.
type statement struct {
	model   string
	word    string // is in every match; it names the statement in a warning
	pattern *lazyregexp.Regexp
}

func statementOf(model, word, rest string) statement {
	return statement{model, word, lazyregexp.New(regexp.QuoteMeta(word) + rest)}
}

// restOfCommand matches the rest of a command, also on lines that continue it or begin with an option.
const restOfCommand = `(?:[\\^]\r?\n|\n[\s"'-]*--|.)*`

var statements = []statement{
	statementOf("kafka", "kafka-topics", restOfCommand+`--(create|alter)`+restOfCommand),
	statementOf("kafka", "kafka-configs", restOfCommand+`--add-config[= "']+(min\.insync|unclean|retention|log\.|flush|cleanup)`),
	statementOf("kafka", "kafka-reassign-partitions", restOfCommand+`--execute`),
	statementOf("kafka", "kafka_topic", `"\s+"[\w-]+"\s*\{`),
	statementOf("kafka", "aws_msk_topic", `"\s+"`),
	statementOf("kafka", "NewTopic", `\([^)]*,`),
	statementOf("rabbitmq", "set_policy", `\s`),
	statementOf("rabbitmq", "set_operator_policy", `\s`),
	statementOf("rabbitmq", "import_definitions", `\s`),
	statementOf("rabbitmq", "rabbitmqadmin", restOfCommand+`\s(declare\s+(queue|policy)|(queues|policies)\s+declare|import)\s`),
	statementOf("rabbitmq", "rabbitmq-queues", `\s+(grow|shrink|add_member|delete_member)`),
	statementOf("rabbitmq", "rabbitmq_policy", `("\s+"|:)`),
	statementOf("rabbitmq", "rabbitmq_queue", `("\s+"|:\s*\n)`),
	statementOf("rabbitmq", "/api/policies", `/[^/\s]+/`),
	statementOf("rabbitmq", "ha-mode", `\\?"\s*:`),
	statementOf("rabbitmq", "x-queue-type", `(\\?"\s*:|=\w)`),
	statementOf("rocketmq", "updateBrokerConfig", `\s+-`),
}

var (
	// runnableName matches the files that a deployment can run or load. Manuals and the code of applications are none.
	runnableName = lazyregexp.New(
		`(?i)\.(sh|bash|bat|cmd|ps1|ya?ml|tf|tpl|tmpl|tftpl|j2)$|(def|rabbit|polic|queues).*\.json$|^(make|just|vagrant|docker)file|(topic|init|setup|polic).*\.py$`)
	// setupFolder matches the folders whose files serve the deployment beside or below them.
	setupFolder    = lazyregexp.New(`(?i)script|^(bin|tasks|files|templates?|jobs?|conf\w*)/|init|setup|provision|user.?data|topic|queue|polic|definition`)
	deploysServers = lazyregexp.New(`(?m)^services:|^kind: *(StatefulSet|Kafka|RabbitmqCluster)\s`)
	// otherDeployment matches a file that deploys servers of its own, belongs to an image, or only describes or tests.
	otherDeployment = lazyregexp.New(deploysServers.String() +
		`|^kind: CustomResourceDef|kafka-server-start|rabbitmq-server|KAFKA_CREATE_TOPICS|^(replicaCount|jobs):`)
	notRun      = lazyregexp.New(`^\s*(#|//|::|(?i:rem) |@?(echo|printf|Write-Host|log\w*)\s[^|;&]*$)`)
	topicOption = lazyregexp.New(`--topic[= "']+([\w.-]+)(["'\s]|$)`)
)

// AccountForStatements names, for each file and product, the first statement of which nothing was read or said.
func (r *Accountant) AccountForStatements(products []string) {
	if len(products) == 0 {
		return
	}
	for i, f := range slices.Concat(r.Files.Given, r.setupFiles()) {
		why := i18n.Msg("this defines or changes topics, queues, policies or settings and was not read; if it applies to this cluster, pass this file too")
		if i < len(r.Files.Given) {
			why = "this defines or changes topics, queues, policies or settings and was not read"
		} else if !passable.MatchString(f.At.File) {
			why = "this defines or changes topics, queues, policies or settings and was not read; if it applies to this cluster, " +
				"pass the output of kafka-topics.sh --describe or the exported definitions"
		}
		told := map[string]bool{}
		for _, s := range statements {
			if told[s.model] || !slices.Contains(products, s.model) {
				continue
			}
			if places := r.unaccounted(f, s); places != nil {
				told[s.model] = true
				r.Log.UnreadParts(s.model, places, s.word, why)
			}
		}
	}
}

var passable = lazyregexp.New(`\.(sh|ya?ml|json|tf)$`)

// unaccounted returns the places of such statements in a file. One that names a topic counts as read if
// that topic is known, and any other if something of its kind was read from the file.
func (r *Accountant) unaccounted(f source.File, s statement) (places []source.Place) {
	spans := s.pattern.FindAllStringIndex(f.Text, source.MaxServers)
	if len(spans) == 0 {
		return nil
	}
	inFile := func(at source.Place) bool { return source.SameFile(at.File, f.At.File) }
	read := slices.ContainsFunc(r.statePlaces(s.model), inFile) || (s.word == "ha-mode" && r.rendersPolicyOf(f))
	for _, span := range spans {
		before := f.Text[:span[0]]
		at, known := f.At.Below(strings.Count(before, "\n"), ""), read
		if name := topicOption.FindStringSubmatch(f.Text[span[0]:span[1]]); name != nil {
			known = slices.ContainsFunc(r.Out.Topics, func(t *deployment.Topic) bool { return t.Name == name[1] })
		}
		if !known && !notRun.MatchString(before[strings.LastIndexByte(before, '\n')+1:]) &&
			!slices.ContainsFunc(r.Log.Omissions, func(o source.Entry) bool { return o.Unread && (o.At.Line == at.Line || o.At.Line == 1) && inFile(o.At) }) {
			places = append(places, at)
		}
	}
	return places
}

// statePlaces returns the places from which a product's topics, queues and policies, and the calls of tools, were read.
func (r *Accountant) statePlaces(model string) []source.Place {
	out := slices.Clone(r.Out.ToolCalls)
	if model == "kafka" {
		for _, t := range r.Out.Topics {
			out = append(out, t.At)
		}
		return out
	}
	for at := range r.Out.Defined {
		out = append(out, at)
	}
	for _, q := range r.Out.Definitions.Queues {
		out = append(out, q.At)
	}
	for _, p := range slices.Concat(r.Out.Definitions.Policies, r.Out.Definitions.Operator) {
		out = append(out, p.At)
	}
	return out
}

// setupFiles returns the files around the given ones that can set up their cluster: those in the same folders and, within
// a repository, in the two above, each with its folders for scripts. Any other folder that deploys servers is another project.
func (r *Accountant) setupFiles() []source.File {
	defer r.Files.Searching()()
	s := &setupSearch{files: r.Files, seen: map[string]bool{}}
	for _, f := range r.Files.Given {
		s.first(f.At.File)
	}
	for _, f := range r.Out.NamedScripts {
		if !f.At.IsZero() && !isOtherDeployment(f) && s.first(f.At.File) {
			s.found = append(s.found, f)
		}
	}
	for _, f := range slices.CompactFunc(slices.Clone(r.Files.Given), func(a, b source.File) bool { return filepath.Dir(a.At.File) == filepath.Dir(b.At.File) }) {
		for up := range min(r.nearby.DepthInRepository(f.At), 2) + 1 {
			s.visit(f.At, path.Join(".", strings.Repeat("../", up)), 2)
		}
	}
	return s.found
}

// setupSearch is the state of setupFiles.
type setupSearch struct {
	files *source.Files
	seen  map[string]bool // by absolute path
	found []source.File
}

// first reports whether a file or folder is seen for the first time, and the search may go on.
func (s *setupSearch) first(name string) bool {
	absolute, _ := filepath.Abs(name) // without a working directory, nothing is visited
	known := s.seen[absolute]
	s.seen[absolute] = true
	return !known && len(s.seen) < nearby.MaxInstallers
}

// visit searches a folder that is relative to a place, and its folders for scripts down to a depth.
func (s *setupSearch) visit(by source.Place, folder string, depth int) {
	entries := s.files.Entries(by, folder)
	deploys := func(name string) bool {
		return source.ValuesName.MatchString(name) && deploysServers.MatchString(s.files.FromDisk(source.Resolve(by, folder+"/"+name)).Text)
	}
	if !s.first(source.Resolve(by, folder)) {
		return
	}
	if folder != "." && slices.ContainsFunc(entries, deploys) {
		for _, file := range s.files.FilesBelow(by, folder+"/scripts", 0) {
			if namedAfter(file, by.File) && s.first(source.Resolve(by, file)) {
				s.found = append(s.found, s.files.FromDisk(source.Resolve(by, file)))
			}
		}
		return
	}
	for _, name := range entries {
		switch file := path.Join(folder, name); {
		case nearby.TrialName.MatchString(name), name == "templates/" && slices.Contains(entries, "Chart.yaml"): // its values decide
		case strings.HasSuffix(name, "/"):
			if depth > 0 && (setupFolder.MatchString(name) || (folder == "." && image.ServerName.MatchString(path.Base(name)))) {
				s.visit(by, file, depth-1)
			}
		case runnableName.MatchString(name) && s.first(source.Resolve(by, file)):
			if f := s.files.FromDisk(source.Resolve(by, file)); maySetUpCluster(f) {
				s.found = append(s.found, f)
			}
		}
	}
}

// maySetUpCluster reports whether a neighbour is worth a search for statements. Their words are much quicker to find than the patterns.
func maySetUpCluster(f source.File) bool {
	hasWord := func(s statement) bool { return strings.Contains(f.Text, s.word) }
	return len(f.Text) < source.MaxNeighbour && slices.ContainsFunc(statements, hasWord) && !isOtherDeployment(f)
}

// isOtherDeployment applies otherDeployment. A script that embeds a Compose file is one only with the image of a server.
func isOtherDeployment(f source.File) bool {
	isServer := func(line []string) bool {
		return shell.ServerLike.MatchString(line[1]) && !product.Companion.MatchString(line[1])
	}
	if !source.ValuesName.MatchString(f.At.File) && !slices.ContainsFunc(nearby.ImageLine.FindAllStringSubmatch(f.Text, source.MaxServers), isServer) {
		f.Text = strings.ReplaceAll(f.Text, "\nservices:", "\n")
	}
	return otherDeployment.MatchString(f.Text)
}

// namedAfter reports whether a script has the name of a file as a word, as create-msk-topics.sh has that of msk.tf. The
// name of a product does not tell deployments apart.
func namedAfter(script, file string) bool {
	stem, _, _ := strings.Cut(filepath.Base(file), ".")
	words := strings.Split(source.SettingWords.Replace(path.Base(script)), "_")
	return path.Ext(script) == ".sh" && !image.ServerName.MatchString(stem) && slices.Contains(words, stem)
}

// rendersPolicyOf says that a chart's template has yielded a policy which a values file names. Its place is then the template.
func (r *Accountant) rendersPolicyOf(f source.File) (found bool) {
	for _, p := range r.Out.Definitions.Policies {
		file, _, _ := strings.Cut(p.At.File, "#") // without the key of a Secret
		if values := r.Out.Rendered[file]; values != nil && p.Items.Has("ha-mode") {
			values.Walk(func(t *source.Tree) {
				found = found || (strings.Contains(t.Text, `"`+p.Name+`"`) && source.SameFile(t.At.File, f.At.File))
			})
		}
	}
	return found
}
