/** How the tests start Debian's Firefox. */

export const FIREFOX = '/usr/bin/firefox-esr';

/** Preferences that stop a new Firefox profile from making network requests of its own. */
export const FIREFOX_PREFERENCES = {
  'browser.shell.checkDefaultBrowser': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'toolkit.telemetry.reportingpolicy.firstRun': false,
  'app.normandy.enabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'extensions.update.enabled': false,
  'browser.startup.homepage_override.mstone': 'ignore',
  'services.settings.server': 'http://127.0.0.1:9/',
  'browser.safebrowsing.update.enabled': false,
};
