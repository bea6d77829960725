import {once} from 'node:events';
import {createServer} from 'node:http';

/**
 * Starts a provider of OpenID Connect with the device flow. A sign-in waits until `outcome` has the `name` of a person,
 * or an `error` of RFC 8628.
 */
export async function startProvider() {
  const provider = {url: '', outcome: {}};
  const answers = {
    '/.well-known/openid-configuration': ({url}) => ({
      issuer: url,
      token_endpoint: `${url}/token`,
      device_authorization_endpoint: `${url}/device`,
    }),
    '/device': ({url}) => {
      provider.outcome = {};
      return {device_code: 'secret', user_code: 'WDJB-MJHT', verification_uri: url, expires_in: 600, interval: 1};
    },
    '/token': ({url, outcome: {name, error = 'authorization_pending'}}) => {
      const claims = {iss: url, aud: 'posthouse', exp: Date.now() / 1000 + 600, sub: name, name};
      return name ? {id_token: `.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.`} : {error};
    },
  };
  const server = createServer((request, response) => {
    const answer = answers[request.url](provider);
    response.writeHead(answer.error ? 400 : 200).end(JSON.stringify(answer));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  provider.url = `http://127.0.0.1:${server.address().port}`;
  return provider;
}
