// No match extends past a slash, so the time is linear.
const URL_PASSWORD = /(:\/\/[^\s:/]*:)[^\s/]*@/g;
const PASSWORD_PARAMETER = /([?&;](?:password|pwd)=)[^\s&]+/gi;

/** Replaces the passwords in URLs, and the bearer token, with `***`. */
export function maskSecrets(text: string, token?: string): string {
  return (token === undefined ? text : text.replaceAll(token, '***')).replace(URL_PASSWORD, '$1***@').replace(PASSWORD_PARAMETER, '$1***');
}
