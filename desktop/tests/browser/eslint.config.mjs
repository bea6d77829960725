import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    files: ['**/ui/**/*.js', '**/admin/*.js'],
    languageOptions: {globals: {...globals.browser, ...globals.audioWorklet}},
  },
  {files: ['**/*.mjs'], languageOptions: {globals: {...globals.node, ...globals.browser}}},
  {
    rules: {
      'eqeqeq': 'error',
      'no-var': 'error',
      'prefer-const': ['error', {destructuring: 'all'}],
      'no-eval': 'error',
      'no-implied-eval': 'error',
    },
  },
];
