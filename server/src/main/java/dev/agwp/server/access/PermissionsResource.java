package dev.agwp.server.access;

import dev.agwp.server.api.AccessApi;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.message.Permissions;
import dev.agwp.server.request.RequestContext;

/** getPermissions. */
public final class PermissionsResource implements AccessApi {
  @Override
  public Permissions getPermissions(RequestContext context) {
    Caller caller = context.caller();
    return new Permissions().principal(caller.principal()).scopes(caller.scopes().stream().sorted().map(Scope::word).toList())
        .queues(caller.queues().patterns());
  }
}
