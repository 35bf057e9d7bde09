package cli

import (
	"fmt"

	"github.com/mqsim/mqsim/cmd/internal/session"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
)

// sessionPrinter prints the reports of serve to their outputs, and everything else on standard error.
type sessionPrinter struct {
	a  *app
	o  *serveOptions
	to []sink
}

func (p *sessionPrinter) Started(s *serve.Server) {
	p.a.orderly.Store(true) // from now on, a signal ends the session with its report
	p.Progress(i18n.Textf("mqsim: %s", s.Describe()))
}

func (p *sessionPrinter) Address(name, address string) { p.printLabelled(name, address) }

func (p *sessionPrinter) Chaos(line i18n.Text) { p.printLabelled("chaos", line.In(p.a.errLang)) }

func (p *sessionPrinter) Ready(page string) {
	if p.o.quiet || p.o.asFixture { // a fixture shows the log only after the session
		return
	}
	if page != "" {
		p.printLabelled("page", p.a.withLanguage(page))
	}
	if len(p.o.command) == 0 {
		p.a.note("the clock starts with the first request of a client; inject faults in the web UI or with 'mqsim fault kill HOST'; Ctrl-C prints the report")
	}
}

func (p *sessionPrinter) Note(text i18n.Text) { p.a.note("%s", text) }

func (p *sessionPrinter) Report(f *result.File) error {
	look := p.o.look(p.a)
	look.Fixture = p.o.asFixture
	return p.a.write(f, p.to, look)
}

func (p *sessionPrinter) Progress(line i18n.Text) {
	if !p.o.quiet {
		p.a.log("%s", line)
	}
}

func (p *sessionPrinter) Summary(runs *session.Runs) error { return p.a.putAll(p.to, runs.Write) }

func (p *sessionPrinter) printLabelled(label, text string) {
	if !p.o.quiet {
		_, _ = fmt.Fprintf(p.a.err, "%s: %s\n", label, text)
	}
}
