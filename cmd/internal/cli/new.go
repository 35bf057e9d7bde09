package cli

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) newCommand() *cobra.Command {
	var force bool
	c := &cobra.Command{
		Use:     "new [FILE]",
		Short:   a.say("create a commented example scenario"),
		Long:    a.long("Writes a commented scenario that is ready to run, to FILE or to standard output. FILE must not exist yet."),
		Example: "  mqsim new my-first.yaml && mqsim run my-first.yaml",
		Args:    cobra.MaximumNArgs(1),

		ValidArgsFunction: filesOf("yaml"),
		RunE: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				text, _ := scenarios.Starter("my-scenario", a.lang.value)
				fmt.Fprint(a.out, text)
				return nil
			}
			return a.newFile(args[0], force)
		},
	}
	c.Flags().BoolVar(&force, "force", false, a.say("overwrite an existing file"))
	return c
}

func (a *app) newFile(file string, force bool) error {
	base := filepath.Base(file)
	name := strings.TrimSuffix(strings.TrimSuffix(base, ".yaml"), ".yml")
	if name == base {
		return usage("new %s: the name of a scenario file must end in .yaml", file)
	}
	text, ok := scenarios.Starter(name, a.wordsIn(true))
	if !ok {
		return usage("new %s: %q is not a valid scenario name; use a-z, digits, - _ and ., and start with a letter or digit (the title can be any text)", file, name)
	}
	to, err := a.output(force, "new", file, "", outfile.Editable)
	if err != nil {
		return err
	}
	if err := a.put(to, []byte(text)); err != nil {
		return err
	}
	return a.tell("%s: check it with 'mqsim validate %s', run it with 'mqsim run %s'\n", result.Plain(file), shell.File(file), shell.File(file))
}
