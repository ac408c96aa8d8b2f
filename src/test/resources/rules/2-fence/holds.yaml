"An unmanaged resource is no reason to fence its node":
  fires:
    given:
      - Unmanaged: web
    concludes:
      - CausesNoFencing: web
  silent:
    - without: Unmanaged

"A resource that the cluster does not manage is not recovered":
  fires:
    given:
      - ManagementSuspended: web
    concludes:
      - MayNotRecover: web
  silent:
    - without: ManagementSuspended
