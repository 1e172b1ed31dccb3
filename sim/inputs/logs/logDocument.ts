/** The document that wraps a log report when `explain --html` embeds it in an HTML file. */
import type { LogReport } from './logReport.ts';

export interface LogDocument {
  readonly faultlineLogs: 1;
  readonly report: LogReport;
}

export const logDocument = (report: LogReport): LogDocument => ({ faultlineLogs: 1, report });

export const isLogDocument = (text: string): boolean => text.startsWith('{"faultlineLogs":1,');
