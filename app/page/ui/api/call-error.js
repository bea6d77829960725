/** An error that the program has reported. `code` is stable; `message` says what to do, in English. */
export class CallError extends Error {
  /**
   * @param {string} code
   * @param {string} [message]
   */
  constructor(code, message = '') {
    super(message);
    this.code = code;
  }
}

/**
 * Returns the code of a `CallError`, or an empty string for other errors.
 * @param {unknown} error
 */
export const codeOf = (error) => (error instanceof CallError ? error.code : '');
