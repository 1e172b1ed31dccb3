/** The page of the sandbox. With `?live`, it shows the deployment of the `faultline up` that serves it. */
import { startTheme } from '../app/theme.ts';
import { loadLocalizer } from '../texts/localizer.ts';
import { language, translatePage } from '../texts/text.ts';
import { alertOnError } from './chrome.ts';
import { showLive } from './livePage.ts';
import { SandboxPage } from './sandboxPage.ts';

startTheme();
translatePage();
if (new URLSearchParams(location.search).has('live')) alertOnError(showLive(loadLocalizer(language)));
else new SandboxPage(loadLocalizer(language)).start();
