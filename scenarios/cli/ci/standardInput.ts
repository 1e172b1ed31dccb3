/** Reads a deployment from standard input, as in `helm template … | npx faultline check -`. */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { decodeText, reasonOf } from '../../node/io/files.ts';

/** The argument that stands for standard input. */
export const STDIN_ARGUMENT = '-';
/** The name of standard input in messages and reports. */
export const STDIN_NAME = '<stdin>';

const BYTES_MAX = 16 * 1024 * 1024;

/** Matches the notice that some Helm versions print before the manifests of a chart from an OCI registry. */
const PULL_NOTICE = /^\uFEFF?Pulled: \S+\r?\nDigest: \S+/;

/**
 * Reads all of standard input and decodes it like a file. Rejects with `ConfigError` if it is a terminal, empty or too
 * large.
 */
export const readStandardInput = async (
  input: AsyncIterable<Uint8Array> & { readonly isTTY?: boolean } = process.stdin,
): Promise<string> => {
  if (input.isTTY === true)
    throw new ConfigError(
      said`standard input is a terminal; pipe the deployment into the command, as in: helm template CHART | ${FAULTLINE} check -`,
    );
  const chunks: Uint8Array[] = [];
  let size = 0;
  try {
    for await (const chunk of input) {
      size += chunk.length;
      if (size > BYTES_MAX) break;
      chunks.push(chunk);
    }
  } catch (error) {
    throw new ConfigError(said`${STDIN_NAME}: ${reasonOf(error)}`);
  }
  if (size > BYTES_MAX) throw new ConfigError(said`${STDIN_NAME}: larger than ${BYTES_MAX} bytes`);
  const text = decodeText(Buffer.concat(chunks)).replace(PULL_NOTICE, '\n');
  if (text.trim() === '') throw new ConfigError(said`standard input is empty; did the command before the pipe fail?`);
  return text;
};
