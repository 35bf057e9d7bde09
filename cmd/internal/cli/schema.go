package cli

import (
	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) schemaCommand() *cobra.Command {
	var file string
	var force bool
	c := &cobra.Command{
		Use:     "schema",
		Short:   a.say("print the JSON Schema of scenarios, for editors"),
		Long:    a.long("Prints the JSON Schema of scenarios. An editor with a YAML language server uses it to complete and validate a file that starts with this line:\n\n  # yaml-language-server: $schema=./scenario.schema.json"),
		Example: "  mqsim schema -o scenario.schema.json",
		Args:    cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			to, err := a.output(force, "-o", file, "json", outfile.JSONSchema)
			if err != nil {
				return err
			}
			return a.put(to, scenarios.Schema())
		},
	}
	c.Flags().StringVarP(&file, "output", "o", "", a.say("write to `FILE` instead of standard output"))
	a.forceFlag(c, &force)
	return c
}
