package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file writes what is published of the comparison's real runs. The tests of cmd/internal/cli take it to the manual and the page.

// furtherCases are not in the table, and run for docs/broker-defects.md.
var furtherCases = []string{"freeze", "split"}

// difference is a cell whose real runs today's models do not agree with.
type difference struct {
	standing `yaml:",inline"`
	Reason   string
}

// readDifferences returns them by the cell's name. They are listed, and checked by a test, because simulating all cells takes minutes.
func readDifferences() (all map[string]difference, err error) {
	err = decode(cellsDir+"/differs.yaml", yaml.Unmarshal, &all)
	return all, err
}

// cellSummary is what a reader is told about the real runs of a cell.
type cellSummary struct {
	Text i18n.Text `json:"text"`
}

// describeCells adds the summary and the list of runs to the published files.
func describeCells(files map[string]string) error {
	cells, err := loadCells(cellsDir, slices.Concat(failures, furtherCases))
	if err != nil {
		return err
	}
	differences, err := readDifferences()
	if err != nil {
		return err
	}

	shown := slices.DeleteFunc(slices.Clone(cells), func(c *cell) bool { return !slices.Contains(failures, c.scenario.Case.Name) })
	summaries := map[string]cellSummary{}
	for _, c := range shown {
		if len(c.listConclusive()) > 0 {
			summaries[c.name()] = c.summarize(differences[c.name()].standing)
		}
	}
	text, err := json.MarshalIndent(map[string]any{"score": scoreCells(shown).word(), "cells": summaries}, "", " ")
	if err != nil {
		return err
	}

	files[cellsDir+"/summary.json"] = string(text) + "\n"
	files[cellsDir+"/README.md"], err = withSection(cellsDir+"/README.md", "runs", listCellRuns(cells, differences))
	return err
}

// cellScore counts the cells by their first conclusive run, and by the prediction that preceded it.
type cellScore struct{ ran, agreeing, races, unpredictedLosses int }

func scoreCells(cells []*cell) (s cellScore) {
	for _, c := range cells {
		runs := c.listConclusive()
		if len(runs) == 0 {
			continue
		}

		s.ran++
		switch runs[0].judgeBlind() {
		case agrees:
			s.agreeing++
		case notReproduced:
			s.races++
		}
		if slices.ContainsFunc(runs, func(r *cellRun) bool { return r.Actual.Undelivered > 0 && r.Table.findWorst().Undelivered == 0 }) {
			s.unpredictedLosses++ // a repetition counts here too
		}
	}
	return s
}

func (s cellScore) word() i18n.Text {
	return format(i18n.Text{
		En: "Real brokers agreed with %d of %d predictions, each made before its run. In %d, a predicted race did not occur, " +
			"and the other %d differed. Of the cells that did not agree, %d had a loss that was not predicted.",
		Zh: "%[2]d 项预测都在实测之前做出，其中 %[1]d 项与真实 broker 一致，%[3]d 项预测的竞态没有出现，其余 %[4]d 项不符。不一致的各项中，有 %[5]d 项出现了未预测到的丢失。",
	}, s.agreeing, s.ran, s.races, s.ran-s.agreeing-s.races, s.unpredictedLosses)
}

// format fills in both languages of a text. These texts are no part of the program, and so are not in its catalogue.
func format(pattern i18n.Text, args ...any) i18n.Text {
	fill := func(lang string) string {
		own := slices.Clone(args)
		for i, arg := range own {
			if text, ok := arg.(i18n.Text); ok {
				own[i] = text.In(lang)
			}
		}
		return fmt.Sprintf(pattern.In(lang), own...)
	}
	return i18n.Text{En: fill("en"), Zh: fill("zh")}
}

// lossWords and downtimeWords say what does not agree.
var (
	lossWords = map[agreement]i18n.Text{
		notReproduced: {En: "the loss, a race, was not reproduced", Zh: "丢失属于竞态，未复现"},
		differs:       {En: "the loss contradicts the table", Zh: "丢失情况与表中不符"},
	}
	downtimeWords = map[agreement]i18n.Text{
		notReproduced: {En: "downtime for the whole fault, a race, was not reproduced", Zh: "故障期间始终中断属于竞态，未复现"},
		differs:       {En: "the downtime contradicts the table", Zh: "中断情况与表中不符"},
		notCompared: {En: "that downtime joins short outages by an earlier rule, so it is not compared",
			Zh: "该中断时长按旧规则合并了多次短暂中断，因此不作比较"},
	}
)

func (c *cell) summarize(today standing) (s cellSummary) {
	runs := c.listConclusive()
	count := i18n.Text{En: "one run", Zh: "1 次运行"}
	if len(runs) > 1 {
		count = format(i18n.Text{En: "%d runs", Zh: "%d 次运行"}, len(runs))
	}
	s.Text = format(i18n.Text{En: "%s in %s", Zh: "%s（%s）"}, wordFigures(runs...), count)

	if today.findWorst() == agrees {
		s.Text = format(i18n.Text{En: "%s, which agrees", Zh: "%s，与模拟一致"}, s.Text)
	}
	for _, remark := range []i18n.Text{downtimeWords[today.Downtime], lossWords[today.Loss]} {
		if !remark.IsZero() {
			s.Text = format(i18n.Text{En: "%s; %s", Zh: "%s；%s"}, s.Text, remark)
		}
	}
	return s
}

// wordFigures returns the range of some real runs, in the figures that the rule of agreement compares.
func wordFigures(runs ...*cellRun) i18n.Text {
	var all []cellFigures
	for _, r := range runs {
		all = append(all, r.Actual)
	}
	return wordRange(runs[0].Table.Show, all)
}

func wordRange(show result.Show, all []cellFigures) i18n.Text {
	span := func(metric string, value func(cellFigures) result.Number) i18n.Text {
		var values []result.Number
		for _, f := range all {
			values = append(values, value(f))
		}
		criterion, dash := verify.CriterionOf(metric), strings.NewReplacer("..", "–")
		return i18n.Text{En: dash.Replace(criterion.Format("en", values...)), Zh: dash.Replace(criterion.Format("zh", values...))}
	}

	text := format(i18n.Text{En: "%s lost or skipped", Zh: "丢失或漏消费 %s 条"}, span("lost", func(f cellFigures) result.Number { return result.Int(f.Undelivered) }))
	if show == result.ShowLoss {
		return text
	}

	pattern := i18n.Text{En: "longest outage %s (of all clients: %s) and %s", Zh: "最长中断 %s（全部客户端：%s），%s"}
	if slices.ContainsFunc(all, func(f cellFigures) bool { return f.Stuck > noTraffic }) {
		pattern = format(i18n.Text{En: "down for the whole fault, %s", Zh: "故障期间始终中断，%s"}, pattern)
	}
	return format(pattern, span("write_outage", func(f cellFigures) result.Number { return f.Longest }),
		span("writes_stopped", func(f cellFigures) result.Number { return f.Stopped }), text)
}

// listCellRuns returns a row for each run, and then today's differences.
func listCellRuns(cells []*cell, differences map[string]difference) string {
	table, reasons := "| cell | run | version | simulated before the run | real | verdict |\n|---|--:|---|---|---|---|\n", ""
	for _, c := range cells {
		for i, r := range c.runs {
			table += fmt.Sprintf("| %s | %d | %s | %s | %s |\n", c.name(), i+1, r.Systems[0].Version, wordRange(r.Table.Show, r.Table.Seeds).En, r.wordOutcome())
		}
		if d, listed := differences[c.name()]; listed {
			reasons += fmt.Sprintf("- `%s`, %s: %s\n", c.name(), d.findWorst(), d.Reason)
		}
	}
	return table + "\n## Cells that the models do not agree with\n\n" + cmp.Or(reasons, "None.\n")
}

// wordOutcome returns the last two columns of a run's row.
func (r *cellRun) wordOutcome() string {
	if r.isInconclusive() {
		return " | " + wordDoubt(r.Systems[0])
	}
	return fmt.Sprintf("%s | %s", wordFigures(r).En, r.judgeBlind())
}
