/** Recognises a `check` report document by its first characters, without importing the parser. */

export const isCheckDocument = (text: string): boolean => text.startsWith('{"faultlineCheck":');
