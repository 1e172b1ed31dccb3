/** The languages that the web UI supports. */
export type Language = 'en' | 'ko';
