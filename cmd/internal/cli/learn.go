package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/text/width"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/learnstate"
	"github.com/mqsim/mqsim/internal/study/practice"
)

func (a *app) learnCommand() *cobra.Command {
	var quiz int
	var broker, export string
	c := &cobra.Command{
		Use:   "learn [course | LESSON | QUESTION]",
		Short: a.say("take the course of eighteen lessons, or practise interview questions"),
		Long: a.long("'learn course' teaches the eighteen lessons in order, and 'learn 3' teaches one. " +
			"Without an argument, learn goes through the interview questions, most frequently asked first. " +
			"If a simulation can demonstrate the answer, you first predict its outcome. " +
			"Your progress is saved, and questions that you got wrong are asked again. " +
			"Type q to quit. When the input is not a terminal, the questions and answers are printed as plain text."),
		Example: "  mqsim learn course\n  mqsim learn 3\n  mqsim learn\n  mqsim learn --broker kafka\n  mqsim learn K05\n  mqsim learn --quiz 10\n" +
			"  mqsim learn --export > handbook.md\n  mqsim learn --export=anki > cards.txt",
		Args: cobra.MaximumNArgs(1),
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			ids := []cobra.Completion{wholeCourse}
			for _, q := range study.Path("") {
				ids = append(ids, cobra.CompletionWithDesc(q.ID, q.Text.In(a.lang.value)))
			}
			return ids, cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(c *cobra.Command, args []string) error {
			broker, args = brokerArgument(broker, args)
			if export != "" && len(args) == 1 { // --export anki, without the equals sign
				export, args = args[0], nil
			}
			if err := checkBroker(broker); err != nil {
				return err
			}
			switch {
			case quiz < 0 || (quiz > 0 && len(args) > 0):
				return usage("--quiz requires a positive number of cards and cannot be combined with a question")
			case export == "markdown":
				return study.WriteHandbook(a.out, broker, a.lang.value)
			case export == "anki":
				return study.WriteAnki(a.out, broker, a.lang.value)
			case export != "":
				return usage("--export must be markdown or anki, not %q", export)
			}
			l := &lesson{app: a, ctx: c.Context(), broker: broker, path: study.Path(broker), store: new(learnstate.Store)}
			if a.in != nil {
				l.in = bufio.NewReader(a.in)
				l.store = a.learnerStore()
				l.update() // a problem with the file is reported before the first answer
			}
			if err := l.begin(strings.Join(args, ""), quiz); !errors.Is(err, io.EOF) { // EOF: the learner quit
				return err
			}
			return nil
		},
	}
	c.Flags().IntVar(&quiz, "quiz", 0, a.say("ask `N` random questions: outcomes to predict, and true-or-false claims from study notes"))
	c.Flags().StringVar(&broker, "broker", "", a.say("only the questions about `BROKER`: kafka, rocketmq or rabbitmq"))
	c.Flags().StringVar(&export, "export", "", a.say("print all questions and answers in `FORMAT`: markdown (a handbook) or anki "+
		"(flashcards to import)"))
	c.Flags().Lookup("export").NoOptDefVal = "markdown"
	c.MarkFlagsMutuallyExclusive("quiz", "export")
	return c
}

// checkBroker refuses a value of --broker that is neither a broker nor empty.
func checkBroker(broker string) error {
	if broker != "" && !slices.Contains(study.Brokers, broker) {
		return usage("--broker must be kafka, rocketmq or rabbitmq, not %q", broker)
	}
	return nil
}

// brokerArgument returns the broker in lower case and the other arguments: "learn kafka" means "learn --broker kafka".
func brokerArgument(flag string, args []string) (broker string, rest []string) {
	if flag == "" && len(args) == 1 && slices.Contains(study.Brokers, strings.ToLower(args[0])) {
		flag, args = args[0], nil
	}
	return strings.ToLower(flag), args
}

// lesson is one session of a learner.
type lesson struct {
	*app
	ctx    context.Context
	broker string
	path   []*study.Card
	in     *bufio.Reader // nil without a terminal
	store  *learnstate.Store
}

// learnerStore returns the store of the user's progress. It reports its problems on standard error.
func (a *app) learnerStore() *learnstate.Store {
	return learnstate.Open(a.env, func(problem i18n.Text) { a.log("mqsim: %s", problem) })
}

// update applies changes to the learner's state, and returns it with what a browser has added meanwhile.
func (l *lesson) update(changes ...func(*practice.State)) practice.State {
	state, _ := l.store.Update(changes...) // the store has reported a problem, and the session goes on
	return state
}

// remember records whether a card was known.
func (l *lesson) remember(id string, known bool) {
	day := today()
	l.update(func(s *practice.State) { s.Answer(id, known, day) })
}

// today returns the learner's date, as study.Progress writes it.
func today() string { return time.Now().Format(time.DateOnly) }

func (l *lesson) begin(id string, quiz int) error {
	switch {
	case namesLessons(id):
		return l.takeLessons(id)
	case quiz > 0:
		return l.quiz(quiz)
	case id != "":
		c := study.Named(id)
		if c == nil {
			return usage("unknown question %q; 'mqsim explain questions' lists all questions", id)
		}
		if !c.Covers(l.broker) {
			return usage("question %s is not about %s", c.ID, l.broker)
		}
		return l.card(c)
	case l.in == nil:
		for _, c := range l.path {
			l.title(c)
			l.paragraph(c.Explanation(l.broker).In(l.lang.value))
		}
		return nil
	}
	l.paragraph(l.say("Here are %d interview questions on message queues, most frequently asked first. Predict what will happen, or think of your answer, and then check it. Your progress is saved. Type q to quit; use --broker to study only one broker.", len(l.path)))
	l.paragraph(l.say("New to message queues? Start with the eighteen lessons: mqsim learn course"))
	return l.practise()
}

// practise asks one round after another, until nothing is left for today.
func (l *lesson) practise() error {
	brokers := strings.Fields(l.broker)
	items := study.Items(brokers...)
	for {
		state := l.update(practice.Request{Brokers: brokers, Today: today(), Next: true}.Apply)
		round := state.Rounds[0]
		if round.Over() {
			l.prose("", l.say("You have mastered %d of %d. 'mqsim learn --quiz 10' asks random questions.", state.Mastered(items), len(items)))
			return nil
		}

		_, again := state.Known[round.Current()]
		if err := l.item(study.FindItem(items, round.Current()), again); err != nil {
			return err
		}
	}
}

// item asks a card or a claim of a round.
func (l *lesson) item(item study.Item, again bool) error {
	if again {
		l.prose("", l.say("Review of a question that you missed or skipped:"))
	}
	if item.Card != nil {
		return l.card(item.Card)
	}
	_, err := l.quizItem("", item.Claim.Practice())
	return err
}

func (l *lesson) paragraph(text string) {
	l.prose("", text)
	_, _ = fmt.Fprintln(l.out)
}

func (l *lesson) title(c *study.Card) {
	l.paragraph(fmt.Sprintf("%d/%d %s: %s", slices.Index(l.path, c)+1, len(l.path), c.ID, c.Text.In(l.lang.value)))
}

// card asks for a prediction and shows the run, or lets the learner recall the answer, and then gives the answer.
func (l *lesson) card(c *study.Card) error {
	l.title(c)
	answer := c.Explanation(l.broker).In(l.lang.value)
	p, ok := c.Prediction(l.broker)
	if !ok {
		return l.recall(c.ID, answer)
	}
	right, err := l.choose(p)
	if err != nil {
		return err
	}
	l.remember(c.ID, right)
	if err := l.showRun(c.Scenario, p); err != nil {
		return err
	}
	if _, err := l.typed(l.say("Press Enter for the full answer, q to quit:")); err != nil {
		return err
	}
	l.paragraph(answer)
	_, err = l.typed(l.say("Press Enter to continue, q to quit:"))
	return err
}

// recall shows an answer when the learner is ready, and asks whether they knew it.
func (l *lesson) recall(id, answer string) error {
	if _, err := l.typed(l.say("Think of your answer, then press Enter:")); err != nil {
		return err
	}
	l.paragraph(answer)
	typed, err := l.typed(l.say("Did you know it? (y/N, q quits):"))
	if err == nil {
		l.remember(id, strings.HasPrefix(strings.ToLower(typed), "y"))
	}
	return err
}

// choose prints a setup with its choices, reads the learner's choice, and names the right one.
func (l *lesson) choose(p study.Prediction) (right bool, err error) {
	chosen, err := l.ask(p)
	if err != nil {
		return false, err
	}
	return l.reveal(p, chosen), nil
}

// reveal names the right choice, and reports whether it is the chosen one.
func (l *lesson) reveal(p study.Prediction, chosen int) bool {
	if chosen == p.Right {
		l.paragraph(l.say("Right."))
		return true
	}
	l.paragraph(l.say("The answer is %d) %s", p.Right+1, p.Choices[p.Right]))
	return false
}

// ask prints a setup with its choices, and returns the index of the learner's choice, or -1 if they skip it.
func (l *lesson) ask(p study.Prediction) (chosen int, err error) {
	l.prose("", p.Text.In(l.lang.value))
	for i, choice := range p.Choices {
		l.prose("  ", fmt.Sprintf("%d) %s", i+1, choice.In(l.lang.value)))
	}
	for {
		typed, err := l.typed(l.say("Your choice (Enter skips):"))
		if err != nil {
			return 0, err
		}
		if n, _ := strconv.Atoi(strings.TrimRight(typed, ").\u3002")); typed == "" || (n >= 1 && n <= len(p.Choices)) {
			return n - 1, nil
		}
		l.prose("", l.say("Type a number from 1 to %d.", len(p.Choices)))
	}
}

// typed reads a line, and returns io.EOF if the learner quits. Without a terminal every line is empty.
func (l *lesson) typed(prompt string) (string, error) {
	if l.in == nil {
		return "", nil
	}
	_, _ = fmt.Fprint(l.out, prompt+" ")
	line, err := l.in.ReadString('\n')
	_, _ = fmt.Fprintln(l.out)
	line = strings.TrimSpace(width.Fold.String(line))
	if err != nil || strings.EqualFold(line, "q") {
		return "", io.EOF
	}
	return line, nil
}

// quiz asks n items at random, first those that are not known.
func (l *lesson) quiz(n int) error {
	items := study.Quiz(l.broker)
	rand.Shuffle(len(items), func(i, j int) { items[i], items[j] = items[j], items[i] })
	items = unknownFirst(items, l.update().Known)[:min(n, len(items))]
	score := 0
	for i, item := range items {
		right, err := l.quizItem(fmt.Sprintf("%d/%d ", i+1, len(items)), item)
		if err != nil {
			return err
		}
		if right {
			score++
		}
	}
	if l.in != nil {
		l.prose("", l.say("%d of %d correct", score, len(items)))
	}
	return nil
}

// unknownFirst puts the items that are known after the others.
func unknownFirst(items []study.QuizItem, isKnown map[string]bool) []study.QuizItem {
	var unknown, known []study.QuizItem
	for _, item := range items {
		if isKnown[item.ID] {
			known = append(known, item)
		} else {
			unknown = append(unknown, item)
		}
	}
	return append(unknown, known...)
}

// quizItem asks for a choice, and gives the reason for the right one. The title follows the prefix.
func (l *lesson) quizItem(prefix string, item study.QuizItem) (right bool, err error) {
	l.prose("", prefix+item.Title.In(l.lang.value))
	right, err = l.choose(item.Prediction)
	if err != nil {
		return false, err
	}
	l.remember(item.ID, right)
	l.paragraph(item.Why.In(l.lang.value))
	return right, nil
}
