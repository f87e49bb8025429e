package dev.hookline.jobs.objects;

import dev.hookline.model.ModelObject;
import dev.hookline.provider.NormalizedEvent;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.common.serialization.SerializerConfig;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.java.typeutils.PojoField;
import org.apache.flink.api.java.typeutils.PojoTypeInfo;

/** Flink's type for any object. Without it, Flink would need Kryo for the interface. */
public final class ObjectTypeInfo extends TypeInformation<ModelObject> {
  private static final long serialVersionUID = 1L;

  private ObjectTypeInfo() {}

  /** Returns the POJO type of an event, with this type for the elements of its {@code objects}. */
  public static TypeInformation<NormalizedEvent> event() {
    var derived = (PojoTypeInfo<NormalizedEvent>) TypeInformation.of(NormalizedEvent.class);
    List<PojoField> fields = new ArrayList<>();
    for (int i = 0; i < derived.getArity(); i++) {
      PojoField field = derived.getPojoFieldAt(i);
      fields.add(
          i == derived.getFieldIndex("objects")
              ? new PojoField(field.getField(), Types.LIST(new ObjectTypeInfo()))
              : field);
    }
    return new PojoTypeInfo<>(NormalizedEvent.class, fields);
  }

  @Override
  public TypeSerializer<ModelObject> createSerializer(SerializerConfig config) {
    return ObjectSerializer.create(config);
  }

  @Override
  public Class<ModelObject> getTypeClass() {
    return ModelObject.class;
  }

  @Override
  public boolean isBasicType() {
    return false;
  }

  @Override
  public boolean isTupleType() {
    return false;
  }

  @Override
  public boolean isKeyType() {
    return false;
  }

  @Override
  public int getArity() {
    return 1;
  }

  @Override
  public int getTotalFields() {
    return 1;
  }

  @Override
  public boolean canEqual(Object other) {
    return other instanceof ObjectTypeInfo;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ObjectTypeInfo;
  }

  @Override
  public int hashCode() {
    return toString().hashCode();
  }

  @Override
  public String toString() {
    return "ModelObject";
  }
}
