export default {
  printWidth: 120,
  singleQuote: true,
  bracketSpacing: false,
  quoteProps: 'consistent',
  objectWrap: 'collapse',
};
