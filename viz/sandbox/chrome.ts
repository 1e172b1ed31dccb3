/** The page frame shared by the sandbox and the live view: the title, the status line, errors and the More menu. */
import { toggleTheme } from '../app/theme.ts';
import { type MoreMenuItem, moreMenu } from '../panels/moreMenu.ts';
import { errorText, loadLocalizer } from '../texts/localizer.ts';
import { LANGUAGES, language, setLanguage, text } from '../texts/text.ts';
import { showAlert } from '../ui/alert.ts';
import { find } from '../ui/dom.ts';
import { navigationLinks } from '../ui/navigationLinks.ts';

export const showStatus = (message: string): void => {
  const status = find('status', HTMLElement);
  if (status.textContent !== message) status.textContent = message;
};

export const showError = async (error: unknown): Promise<void> =>
  showAlert(errorText(error, await loadLocalizer(language)));

/** Lets `work` continue in the background, and shows an alert if it fails. */
export const alertOnError = (work: Promise<unknown>): void => void work.catch(showError);

export const fillTop = (title: string, choices: readonly MoreMenuItem[]): void => {
  document.title = `Faultline: ${title}`;
  find('sentence', HTMLElement).textContent = title;
  find('home', HTMLElement).after(navigationLinks());
  const languages = LANGUAGES.filter(([name]) => name !== language).map(([name, said]) => ({
    name,
    said,
    chosen: () => setLanguage(name),
  }));
  const theme = { name: 'theme', said: text('tool.theme'), chosen: toggleTheme };
  find('tools', HTMLElement).append(moreMenu([...choices, ...languages, theme]));
};
