package dev.hookline.provider;

import dev.hookline.model.Account;
import dev.hookline.model.Limits;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import dev.hookline.provider.NormalizedEvent.Credit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Collects the objects of an event: its accounts, its repository, and the provider's objects. */
final class EventObjects {

  private EventObjects() {}

  static List<ModelObject> of(Provider provider, ParsedEvent event, Credit credit) {
    List<ModelObject> objects = new ArrayList<>();
    Origin origin = event.latest(event.time().payloadTime(), 0);
    Actor actor = event.subject().actor();
    if (!actor.id().isEmpty()) {
      String kind = actor.kind().name().toLowerCase(Locale.ROOT);
      objects.add(new Account(origin, actor.id(), actor.login(), kind));
    }
    if (!credit.personId().isEmpty() && !credit.personId().equals(actor.id())) {
      objects.add(new Account(origin, credit.personId(), credit.personLogin(), "human"));
    }
    String name = event.subject().repoName();
    if (event.repoId() > 0 && !name.isEmpty()) {
      objects.add(
          new Repository(origin, event.repoId(), name, provider.defaultBranch(event.fields())));
    }
    objects.addAll(provider.objects(event));
    return objects.subList(0, Math.min(objects.size(), Limits.MAX_OBJECTS));
  }
}
