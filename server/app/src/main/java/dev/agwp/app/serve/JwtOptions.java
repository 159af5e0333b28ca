package dev.agwp.app.serve;

import dev.agwp.app.admin.ScopeOption;
import dev.agwp.sdk.worker.DurationOption;
import dev.agwp.server.access.IssuerEndpoint;
import dev.agwp.server.access.JwtIssuer;
import dev.agwp.server.access.RequiredClaims;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that describe one issuer of JWTs; {@code serve} takes them again for each further one. */
public final class JwtOptions {
  @Option(names = "--jwt-issuer", paramLabel = "URL", required = true,
      description = "Accept JWTs from this issuer (iss), signed with RS256, PS256, ES256 or EdDSA. Requires --jwt-audience. Repeat the --jwt "
          + "options for each additional issuer, starting with this one.")
  private String issuer;

  @Option(names = "--jwt-audience", paramLabel = "NAME", required = true,
      description = "Audience (aud) that the issuer's tokens must have.")
  private String audience;

  @Option(names = "--jwt-jwks", paramLabel = "FILE|URL",
      description = "The issuer's public keys as a JWK set (default: the URL found by OIDC discovery). A file is reloaded when it changes. An https "
          + "URL is fetched every 5 minutes, and at most twice in 30 seconds when tokens name an unknown key.")
  private String jwks;

  @Option(names = "--jwt-principals", paramLabel = "PATTERN", split = ",",
      description = "Principals to accept from the issuer, spelled as in the token, as patterns in which * matches any characters. Required "
          + "unless --jwt-require-claim is set (default: *). Set this if there are several issuers.")
  private List<String> principals;

  @Option(names = "--jwt-require-claim", paramLabel = "NAME=PATTERN",
      description = "Accept only tokens whose claim NAME matches PATTERN, in which * matches any characters. Repeatable: every NAME must match one "
          + "of its patterns (default: none).")
  private List<String> requiredClaims;

  @Option(names = "--jwt-principal-claim", paramLabel = "CLAIM", description = "Claim that contains the principal (default: sub).")
  private String principalClaim = "sub";

  @Option(names = "--jwt-scopes", paramLabel = "SCOPE", split = ",", converter = ScopeOption.class,
      description = "Scopes granted to every principal of the issuer: enqueue, work, read, operate (default: only the scopes in the token).")
  private List<Scope> scopes;

  @Option(names = "--jwt-scope-claim", paramLabel = "CLAIM",
      description = "Claim that lists additional scopes, each with an optional agwp: prefix. The name a.b also matches member b of claim a (default: "
          + "scope).")
  private String scopeClaim = "scope";

  @Option(names = "--jwt-queues-claim", paramLabel = "CLAIM",
      description = "Claim that lists the queue patterns the token may access (default: none, so all queues are allowed).")
  private String queuesClaim;

  @Option(names = "--jwt-lifetime-max", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Maximum time until a token's expiry (exp) (default: 24h).")
  private Duration lifetimeMax = Duration.ofHours(24);

  static void check(CommandLine command, List<JwtOptions> issuers) {
    for (JwtOptions each : issuers) {
      if (each.jwks == null && !IssuerEndpoint.isSecure(each.issuer)) {
        throw new ParameterException(command, "--jwt-issuer " + each.issuer + " must be an https URL for OIDC discovery; otherwise set --jwt-jwks");
      }
      if (each.jwks != null && each.jwks.startsWith("http://") && !IssuerEndpoint.isSecure(each.jwks)) {
        throw new ParameterException(command, "--jwt-jwks " + each.jwks + " must be an https URL, or a file");
      }
      if (issuers.stream().filter(other -> other.issuer.equals(each.issuer)).count() > 1) {
        throw new ParameterException(command, "--jwt-issuer " + each.issuer + " is specified twice");
      }
      try {
        each.requiredClaims();
      } catch (IllegalArgumentException malformed) {
        throw new ParameterException(command, "--jwt-require-claim " + malformed.getMessage());
      }
      if (each.principals == null && each.requiredClaims == null) {
        throw new ParameterException(command, "--jwt-issuer " + each.issuer + " needs --jwt-principals or --jwt-require-claim; otherwise anyone who "
            + "can get a token from the issuer is admitted. If that is intended, specify --jwt-principals '*'");
      }
    }
  }

  private RequiredClaims requiredClaims() {
    return requiredClaims == null ? RequiredClaims.NONE : RequiredClaims.parse(requiredClaims);
  }

  public JwtIssuer issuer() {
    // No defaults in the fields: from the second issuer on picocli adds to the list that it finds there.
    return new JwtIssuer(issuer, audience, jwks, new NamePatterns(principals == null ? List.of("*") : principals), principalClaim,
        scopes == null ? Set.of() : Set.copyOf(scopes), scopeClaim, queuesClaim, lifetimeMax, requiredClaims());
  }
}
