package org.ackmark.powerloss;

import java.io.IOException;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/**
 * The single user and group that own all files on the simulated file system. Both are named after
 * the user running the JVM, and never have root privileges.
 */
final class DiskUsers extends UserPrincipalLookupService {
  static final UserPrincipal USER = new User(System.getProperty("user.name"));
  static final GroupPrincipal GROUP = new Group(USER.getName());

  private record User(String getName) implements UserPrincipal {
    @Override
    public String toString() {
      return getName;
    }
  }

  private record Group(String getName) implements GroupPrincipal {
    @Override
    public String toString() {
      return getName;
    }
  }

  @Override
  public UserPrincipal lookupPrincipalByName(String name) throws IOException {
    return named(USER, name);
  }

  @Override
  public GroupPrincipal lookupPrincipalByGroupName(String name) throws IOException {
    return named(GROUP, name);
  }

  private static <P extends UserPrincipal> P named(P only, String name) throws IOException {
    if (!name.equals(only.getName())) {
      throw new UserPrincipalNotFoundException(name);
    }
    return only;
  }
}
