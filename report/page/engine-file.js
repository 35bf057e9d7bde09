// engine-file.js: no engine, only a finished result, as in an HTML report that plays its own run.

export class FileEngine {
  constructor() {
    this.canPlay = false;
    this.slow = false;
    const stored = JSON.parse(document.getElementById('mqsim-result').textContent);
    this.file = stored.results;
    this.findings = stored.seeds;
  }

  async catalogue() {
    const names = [...new Set(this.file.results.map(r => r.scenario))];
    const known = new Map((this.file.scenarios || []).map(s => [s.name, s]));
    return {
      version: this.file.version,
      lessons: [],
      free: [],
      subjects: [{title: {en: ''}, scenarios: names}],
      actions: [],
      settings: {},
      versions: {},
      scenarios: names.map(name => ({
        name,
        title: (known.get(name) || {}).title || {en: name},
        systems: this.file.results.filter(r => r.scenario === name && r.picture).map(r => ({name: r.system, model: r.model})),
      })),
    };
  }

  async play(request) {
    return {
      yaml: '',
      problems: [],
      preview: false,
      seeds: this.findings,
      results: {
        ...this.file,
        results: this.file.results.filter(
          r => r.scenario === request.scenario && r.picture && (!request.systems || request.systems.includes(r.system)),
        ),
      },
    };
  }
}
