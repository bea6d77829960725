"""A mail server, aiosmtpd, that delivers nothing. Arguments: its certificate and its key.

Prints a line of JSON with its addresses, and then one for each mail. Ends with its input.
"""

import asyncio
import email
import email.policy
import json
import ssl
import sys

from aiosmtpd.smtp import SMTP, AuthResult

# The relay takes this address for that of another machine.
ELSEWHERE = "127.0.0.2"


class Printer:
    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        headers = {name.lower(): str(value) for name, value in mail.items()}
        print(json.dumps({"to": envelope.rcpt_tos, "headers": headers, "text": mail.get_content()}), flush=True)
        return "250 taken"


def authenticate(server, session, envelope, mechanism, data):
    return AuthResult(success=(data.login, data.password) == (b"relay", b"a password"), handled=False)


async def main():
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(*sys.argv[1:3])
    loop = asyncio.get_running_loop()

    async def listen(host, outer=None, **options):
        server = await loop.create_server(lambda: SMTP(Printer(), hostname="mail", **options), host, 0, ssl=outer)
        return f"{host}:{server.sockets[0].getsockname()[1]}"

    starttls = {"tls_context": tls, "authenticator": authenticate, "auth_required": True}
    addresses = {
        "plain": await listen(ELSEWHERE),
        "smtps": await listen(ELSEWHERE, tls, authenticator=authenticate, auth_require_tls=False),
        "starttls": await listen(ELSEWHERE, **starttls),
        "local": await listen("127.0.0.1", **starttls),
    }
    print(json.dumps(addresses), flush=True)
    await asyncio.to_thread(sys.stdin.read)


asyncio.run(main())
