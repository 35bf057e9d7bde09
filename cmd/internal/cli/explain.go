package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/search"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) explainCommand() *cobra.Command {
	var markdown bool
	var broker string
	c := &cobra.Command{
		Use:     "explain WORD or QUESTION",
		Short:   a.say("answer an interview question, or explain a metric, fault or setting"),
		Long:    a.long("Answers a question about Kafka, RocketMQ or RabbitMQ, asked in your own words in English or Chinese, or explains a term used in scenarios and results. Without an argument it lists the questions."),
		Example: "  mqsim explain \"can acks=all lose data?\"\n  mqsim explain K05\n  mqsim explain write_outage\n  mqsim explain kill --lang zh",
		Args: func(c *cobra.Command, args []string) error {
			if markdown {
				return cobra.NoArgs(c, args)
			}
			return nil
		},
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return study.Words(), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			if markdown {
				_, _ = fmt.Fprint(a.out, reference())
				return nil
			}
			broker = strings.ToLower(broker)
			if err := checkBroker(broker); err != nil {
				return err
			}
			if len(args) == 0 {
				args = []string{"questions"}
			}
			return a.explain(strings.Join(args, " "), broker)
		},
	}
	c.Flags().BoolVar(&markdown, "markdown", false, a.say("print all scenario keys, faults, metrics, settings and audit checks as Markdown"))
	c.Flags().StringVar(&broker, "broker", "", a.say("only the questions about `BROKER`: kafka, rocketmq or rabbitmq"))
	return c
}

// explain looks for a word of the scenario language first, however its parts are joined. Anything else is a question.
func (a *app) explain(word, chosen string) error {
	lang := a.lang.value
	if search.Chinese(word) && !a.langSet {
		lang = "zh" // the answer is in the language of the question
	}
	if c := study.Named(word); c != nil && !isSentence(word) {
		word = c.ID
	}
	if text := brokerText(word, chosen, lang); text != "" {
		a.prose("", text)
		return nil
	}
	text, hint, ok := a.Explain(word, lang)
	if !ok && isSentence(word) && joined.Replace(strings.ToLower(word)) == joined.Replace(strings.ToLower(hint)) {
		text, _, ok = a.Explain(hint, lang)
	}
	if !ok {
		return a.explainQuestion(word, chosen, hint, lang)
	}
	if c := study.AskedAs(word); c != nil && c.Covers(chosen) { // "rebalance" is both an operation and an interview subject
		text = strings.TrimRight(text, "\n") + "\n\n" + cardText(c, chosen, lang, nil, nil)
	}
	a.prose("", text)
	return nil
}

// brokerText returns the list of questions, or the card with an ID, as far as it concerns a chosen broker. Otherwise it returns "".
func brokerText(word, broker, lang string) string {
	if broker == "" {
		return ""
	}
	if c := study.Lookup(word); c != nil && c.Covers(broker) {
		return cardText(c, broker, lang, nil, c.FollowUps(broker))
	}

	var lines []string
	if word == "questions" {
		for _, c := range study.Path(broker) {
			lines = append(lines, c.ID+": "+c.Text.In(lang))
		}
	}
	return strings.Join(lines, "\n")
}

func isSentence(text string) bool { return strings.Contains(text, " ") || search.Chinese(text) }

// explainQuestion answers a question, or offers the nearest cards. The hint is the nearest word of the scenario language.
func (a *app) explainQuestion(question, chosen, hint, lang string) error {
	meant, broker := study.About(question, chosen)
	reply := study.ReplyTo(meant)
	sure, likely := len(reply.Answers) > 0, len(reply.Closest) > 0
	isSubject := func(f study.Found) bool { return study.Asked(f.ID, hint) || strings.HasPrefix(f.ID, "term ") }
	subject := slices.ContainsFunc(slices.Concat(reply.Answers, reply.Closest, reply.Related), isSubject)
	switch {
	case reply.Claim != nil:
		a.explainClaim(reply.Claim, lang)
		a.nearest("Related (mqsim explain ID):", reply.Related, lang)
	case hint != "" && !isSentence(question) && ((!sure && !likely) || (!subject && study.Misspelt(question))):
		return usage("unknown term %q (did you mean %s?)", question, hint)
	case sure:
		a.answers(reply.Answers, meant, broker, lang)
		a.nearest("Related (mqsim explain ID):", reply.Related, lang)
	case likely:
		a.prose("", i18n.Sprintf(lang, "mqsim is not sure which question you mean. These are the closest; 'mqsim explain ID' gives the full answer."))
		a.offerCards(reply.Closest, meant, lang)
	case isSentence(question):
		a.prose("", i18n.Sprintf(lang, "mqsim has no answer to this question. 'mqsim explain questions' lists what it covers."))
		a.nearest("The closest matches are:", reply.Related, lang)
	default:
		return usage("unknown term %q; 'mqsim explain questions' lists the questions", question)
	}
	return nil
}

// explainClaim prints the verdict on a claim of study notes and its evidence.
func (a *app) explainClaim(claim *study.Claim, lang string) {
	a.prose("", i18n.Sprintf(lang, "Claim: %s\n%s", claim.Text, claim.Line(lang)))
	if where := claim.Where(lang); where != "" {
		a.prose("", i18n.Sprintf(lang, "Evidence: %s", where))
	}
}

// offerCards lists the closest cards, each with its direct reply, or with the follow-up that the question asks for.
func (a *app) offerCards(closest []study.Found, question, lang string) {
	for _, f := range closest {
		c := study.Lookup(f.ID)
		title, reply := c.Text, c.Summary()
		if closer, _ := c.FollowUpsFor(question); len(closer) > 0 {
			title, reply = closer[0].Question, closer[0].Answer
		}
		a.prose("", "\n"+c.ID+": "+title.In(lang))
		a.prose("  ", reply.In(lang))
	}
}

// answers prints the entries that answer the question.
func (a *app) answers(entries []study.Found, question, broker, lang string) {
	for i, f := range entries {
		if i > 0 {
			_, _ = fmt.Fprintln(a.out)
		}
		a.prose("", entryText(f, question, broker, lang))
	}
}

// entryText returns an entry. A card comes with the follow-ups that the question asks for. If the question is about one
// broker, the card leaves out what it says about the others.
func entryText(f study.Found, question, broker, lang string) string {
	c := study.Lookup(f.ID)
	if c == nil {
		return f.Text(lang)
	}
	before, after := c.FollowUpsFor(question)
	return cardText(c, broker, lang, before, after)
}

// cardText returns a card for one broker, or for all if broker is "", between some of its follow-ups.
func cardText(c *study.Card, broker, lang string, before, after []study.FollowUp) string {
	var parts []string
	add := func(followUps []study.FollowUp) {
		for _, f := range followUps {
			parts = append(parts, f.Text().In(lang))
		}
	}
	add(before)
	parts = append(parts, c.ID+": "+c.Text.In(lang), c.Answer(broker).In(lang))
	add(after)
	return strings.Join(append(parts, c.Footer(broker).In(lang)), "\n\n")
}

// nearest lists entries under a heading, each with what to type for it.
func (a *app) nearest(heading i18n.Msg, list []study.Found, lang string) {
	if len(list) > 0 {
		_, _ = fmt.Fprintf(a.out, "\n%s\n", heading.In(lang))
	}
	for _, f := range list {
		a.prose("", f.Key()+": "+f.Title.In(lang))
	}
}

// joined removes what joins the parts of a word, so that "write outage" is write_outage.
var joined = strings.NewReplacer(" ", "", "-", "", "_", "", ".", "")

// reference returns what explain --markdown prints. The manual has its sections on several pages.
func reference() string { return scenarios.Reference() + inputs.Reference() + audit.Reference() }
