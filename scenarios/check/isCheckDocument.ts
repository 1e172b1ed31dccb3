/** Recognises the document of a check by its first characters, without loading what reads it. */

export const isCheckDocument = (text: string): boolean => text.startsWith('{"faultlineCheck":');
