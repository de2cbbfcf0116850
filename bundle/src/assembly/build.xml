<?xml version="1.0" encoding="UTF-8"?>
<!-- The steps of packaging that an assembly descriptor can't express. Maven calls them and supplies the properties. -->
<project name="archives" xmlns:if="ant:if">
  <!-- In an archive, connect-configs is named etc, and links to other files outside docs lead to the repository. -->
  <target name="guide">
    <delete dir="${project.build.directory}/guide"/>
    <copy todir="${project.build.directory}/guide">
      <fileset dir="${project.root}/docs" excludes="**/*.md"/>
    </copy>
    <copy todir="${project.build.directory}/guide" encoding="UTF-8">
      <fileset dir="${project.root}/docs" includes="*.md"/>
      <filterchain>
        <tokenfilter>
          <replaceregex pattern="\]\(\.\./connect-configs" replace="](../../etc" flags="g"/>
          <replaceregex pattern="\]\(\.\./(?!\.\.)" replace="](${repository.url}/blob/main/" flags="g"/>
        </tokenfilter>
      </filterchain>
    </copy>
    <copy todir="${project.build.directory}/guide" encoding="UTF-8">
      <fileset dir="${project.root}/docs" includes="*/*.md"/>
      <filterchain>
        <tokenfilter>
          <replaceregex pattern="\]\(\.\./\.\./connect-configs" replace="](../../../etc" flags="g"/>
          <replaceregex pattern="\]\(\.\./\.\./(?!\.\.)" replace="](${repository.url}/blob/main/" flags="g"/>
        </tokenfilter>
      </filterchain>
    </copy>
  </target>

  <!-- Adds the licence texts that jars lack. Maven has created a folder for each jar of the archive. -->
  <target name="licences">
    <macrodef name="add-texts">
      <attribute name="library"/>
      <element name="further-files" implicit="true" optional="true"/>
      <sequential>
        <local name="folder"/>
        <pathconvert property="folder" setonempty="false">
          <dirset dir="${project.build.directory}" includes="licences/@{library}-*-jar"/>
        </pathconvert>
        <copy todir="${folder}" if:set="folder">
          <fileset dir="${project.root}/bundle/src/licences/@{library}" erroronmissingdir="false"/>
          <further-files/>
        </copy>
      </sequential>
    </macrodef>
    <fileset id="apache-licence" file="${project.root}/LICENSE"/>

    <add-texts library="jmustache"/>
    <add-texts library="reactive-streams"/>
    <add-texts library="zstd-jni"/>
    <add-texts library="jackson-datatype-jdk8">
      <fileset refid="apache-licence"/>
    </add-texts>
    <add-texts library="lz4-java">
      <fileset refid="apache-licence"/>
    </add-texts>
    <add-texts library="picocli">
      <fileset refid="apache-licence"/>
    </add-texts>
    <add-texts library="snappy-java">
      <fileset refid="apache-licence"/>
    </add-texts>
  </target>

  <!-- A checksum beside each archive, in the form that sha512sum checks, also if it was written on Windows. -->
  <target name="checksums">
    <checksum algorithm="SHA-512" fileext=".sha512" format="MD5SUM" forceoverwrite="yes">
      <fileset dir="${project.build.directory}" includes="${archive.name}.zip,${archive.name}.tar.gz,${archive.name}.jar"/>
    </checksum>
    <fixcrlf srcdir="${project.build.directory}" includes="*.sha512" eol="lf"/>
  </target>
</project>
