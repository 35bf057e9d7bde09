package cli

import (
	"errors"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/play"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/localserver"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) playCommand() *cobra.Command {
	var port int
	var noOpen bool
	var static string
	c := &cobra.Command{
		Use:   "play [LESSON, or NAME or FILE ...]",
		Short: a.say("watch in the browser how clusters handle the same failure, and inject your own faults"),
		Long: a.long("Serves the web UI on localhost, prints its address and opens the browser. " +
			"There you can watch simulated runs, kill machines, cut links and change settings, then copy the result as a scenario for 'mqsim run'. " +
			"Your progress is saved, and shared with 'mqsim learn'. The server reads only the scenario files that you name. Press Ctrl-C to stop it."),
		Example:           "  mqsim play\n  mqsim play 3\n  mqsim play comparison\n  mqsim play primary-isolated\n  mqsim play my.yaml --no-open --port 8080",
		Args:              cobra.ArbitraryArgs,
		ValidArgsFunction: a.scenarioArgs,
		RunE: func(c *cobra.Command, args []string) error {
			if c.Flags().Changed("static") {
				return a.staticPage(c, args, static)
			}
			return a.play(c, args, port, noOpen)
		},
	}
	c.Flags().IntVar(&port, "port", 0, a.say("listen on port `N` of the loopback address (0: any free port)"))
	c.Flags().BoolVar(&noOpen, "no-open", false, a.say("do not open the browser"))
	c.Flags().StringVar(&static, "static", "", a.say("write a static site with the engine as WebAssembly to `DIR`, and exit"))
	c.MarkFlagsMutuallyExclusive("static", "port")
	c.MarkFlagsMutuallyExclusive("static", "no-open")
	return c
}

func (a *app) play(c *cobra.Command, args []string, port int, noOpen bool) error {
	if port < 0 || port > 65535 {
		return usage("--port %d: a port must be between 0 and 65535", port)
	}
	fragment := ""
	if len(args) == 1 {
		if l := course.Find(args[0]); l != nil {
			fragment, args = "#"+l.ID, nil
		} else if args[0] == "comparison" && a.caseName == "" { // the page has its matrix
			fragment, args = "#comparison", nil
		} else if _, err := strconv.Atoi(args[0]); err == nil {
			return usage("there is no lesson %q; choose a number from 1 to %d, or 'mqsim learn course' for all", args[0], len(course.Lessons()))
		}
	}
	own, err := a.playable(args)
	if err != nil {
		return err
	}
	l, err := localserver.Listen(port)
	if err != nil {
		return usage("%w", err)
	}
	engine := play.New(own...)
	engine.OtherSeeds = runner.AffordableSeeds
	s := play.NewServer(engine, l)
	s.Learner = a.learnerStore()
	a.orderly.Store(true)
	url := a.withLanguage(s.URL()) + fragment
	if err := a.tell("%s\nPress Ctrl-C to stop\n", url); err != nil {
		return err
	}
	if out, ok := a.out.(*standardOutput); ok && out.gone && noOpen {
		return l.Close() // nobody will ever come
	}
	if !noOpen {
		play.OpenBrowser(url) // it is there before the first request, which waits for Serve
	}
	if err := s.Serve(c.Context(), l); err != nil {
		return err
	}
	return c.Context().Err()
}

// withLanguage adds the language of --lang to the URL of a page.
func (a *app) withLanguage(url string) string {
	if a.langSet {
		return url + "&lang=" + a.lang.value
	}
	return url
}

// staticPage writes the folder for a web host. What it does meanwhile is told on standard error.
func (a *app) staticPage(c *cobra.Command, args []string, dir string) error {
	if len(args) > 0 || a.caseName != "" {
		return usage("--static takes no scenarios: the site contains the built-in scenarios, and can open other files")
	}
	if dir == "" {
		return usage("--static needs a directory name")
	}
	a.orderly.Store(true)
	err := play.Build(c.Context(), dir, func(text i18n.Text) { a.log("%s", text) })
	if err != nil && c.Context().Err() == nil {
		return usage("--static: %w", err)
	}
	return err
}

// playable reads the scenarios that were named. What is wrong with them is told before a page opens.
func (a *app) playable(args []string) (own []play.File, err error) {
	if len(args) == 0 && a.caseName != "" {
		return nil, usage(caseWithoutScenario)
	}
	if len(args) == 0 {
		return nil, nil
	}
	targets, err := choose(args, "", a.names())
	if err != nil {
		return nil, err
	}
	wrong := 0
	for _, t := range targets {
		file := play.File{Path: t.file, Read: func() ([]play.Scenario, error) { return a.readPlayable(t) }}
		file.Scenarios, err = file.Read()
		if problems, ok := errors.AsType[scenarios.Problems](err); ok {
			a.printProblems(problems)
			wrong += len(problems)
		} else if err != nil {
			return nil, err
		}
		own = append(own, file)
	}
	if wrong > 0 {
		return nil, usage("%s", problemCount(wrong))
	}
	return own, nil
}

// readPlayable returns the cases of a scenario, or else the scenario itself.
func (a *app) readPlayable(t target) (list []play.Scenario, err error) {
	cases, problems, err := a.openCases(t, allCases, nil)
	if err != nil {
		return nil, err
	}
	if len(problems) > 0 {
		return nil, problems
	}
	for _, s := range cases {
		entry, err := a.entry(t, s)
		if err != nil {
			return nil, err
		}
		list = append(list, play.Scenario{Entry: entry, Case: s.Case})
	}
	return list, nil
}
