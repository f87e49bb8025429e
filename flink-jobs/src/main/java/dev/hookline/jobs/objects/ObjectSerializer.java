package dev.hookline.jobs.objects;

import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import java.io.IOException;
import java.util.List;
import org.apache.flink.api.common.serialization.SerializerConfig;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.apache.flink.core.memory.DataInputView;
import org.apache.flink.core.memory.DataOutputView;

/**
 * Writes the position of an object's type in {@link ObjectTypes#all()}, then the object with
 * Flink's serializer for its record. Positions may change with a release, so this serializer must
 * not be used for state.
 */
final class ObjectSerializer extends TypeSerializer<ModelObject> {
  private static final long serialVersionUID = 1L;

  private static final List<Class<?>> TYPES =
      ObjectTypes.all().stream().<Class<?>>map(ObjectType::type).toList();

  @SuppressWarnings("serial") // The list is one of the JDK's, which are serializable.
  private final List<TypeSerializer<ModelObject>> serializers;

  private ObjectSerializer(List<TypeSerializer<ModelObject>> serializers) {
    this.serializers = serializers;
  }

  @SuppressWarnings("unchecked") // Each serializer gets only objects of its own class.
  static ObjectSerializer create(SerializerConfig config) {
    return new ObjectSerializer(
        TYPES.stream()
            .map(type -> TypeInformation.of((Class<ModelObject>) type).createSerializer(config))
            .toList());
  }

  @Override
  public void serialize(ModelObject object, DataOutputView target) throws IOException {
    int position = TYPES.indexOf(object.getClass());
    target.writeShort(position);
    serializers.get(position).serialize(object, target);
  }

  @Override
  public ModelObject deserialize(DataInputView source) throws IOException {
    return serializers.get(source.readShort()).deserialize(source);
  }

  @Override
  public ModelObject deserialize(ModelObject reuse, DataInputView source) throws IOException {
    return deserialize(source);
  }

  @Override
  public boolean isImmutableType() {
    return true;
  }

  @Override
  public ModelObject copy(ModelObject object) {
    return object;
  }

  @Override
  public ModelObject copy(ModelObject object, ModelObject reuse) {
    return object;
  }

  @Override
  public void copy(DataInputView source, DataOutputView target) throws IOException {
    serialize(deserialize(source), target);
  }

  @Override
  public TypeSerializer<ModelObject> duplicate() {
    return new ObjectSerializer(serializers.stream().map(TypeSerializer::duplicate).toList());
  }

  @Override
  public ModelObject createInstance() {
    return null;
  }

  @Override
  public int getLength() {
    return -1;
  }

  @Override
  public TypeSerializerSnapshot<ModelObject> snapshotConfiguration() {
    throw new UnsupportedOperationException("objects must not be kept in state");
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ObjectSerializer that && serializers.equals(that.serializers);
  }

  @Override
  public int hashCode() {
    return serializers.hashCode();
  }
}
