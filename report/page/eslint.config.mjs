import js from '@eslint/js';
import globals from 'globals';

// Paths are relative to the root of the repository, where `npm run lint` starts ESLint.
export default [
  js.configs.recommended,
  {
    languageOptions: {globals: globals.browser},
    rules: {
      eqeqeq: 'error',
      'no-var': 'error',
      'prefer-const': 'error',
    },
  },
  {
    // cmd/dev/generate/translations finds only messages that are single literals in single quotes.
    files: ['report/page/*.js'],
    rules: {
      'no-restricted-syntax': [
        'error',
        {
          selector: [
            'CallExpression[callee.name=/^(say|msg)$/] > :matches(TemplateLiteral, BinaryExpression, Literal[raw=/^"/]):first-child',
            'CallExpression[callee.name="say"] > ConditionalExpression:first-child > Literal',
          ].join(', '),
          message: "Write a message as say('…') or msg('…'), so that it reaches the catalogue.",
        },
      ],
    },
  },
  {
    files: ['report/page/engine-worker.js'],
    languageOptions: {sourceType: 'script', globals: {...globals.worker, Go: 'readonly'}},
  },
  {files: ['report/page/test/*.js'], languageOptions: {globals: globals.node}},
  {files: ['report/html/script.js'], languageOptions: {sourceType: 'script'}, rules: {'no-var': 'off'}},
];
