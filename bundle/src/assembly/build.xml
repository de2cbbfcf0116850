<?xml version="1.0" encoding="UTF-8"?>
<!-- The steps of packaging that an assembly descriptor can't express. Maven calls them and supplies the properties. -->
<project name="archives" xmlns:if="ant:if" xmlns:unless="ant:unless">
  <!--
    Finds the commit with git, or in commit.txt, where git writes it when it creates a source archive.
    Links name the commit, because a version may have no tag. If the commit is unknown, they name the branch main.
  -->
  <target name="commit">
    <available property="cloned" file="${project.root}/.git"/>
    <exec executable="git" dir="${project.root}" outputproperty="found" errorproperty="ignored"
          failifexecutionfails="false" if:set="cloned">
      <!-- No tag has the name "none", so git prints the whole hash. -->
      <arg line="--git-dir=.git describe --always --dirty --abbrev=40 --match=none"/>
    </exec>
    <loadfile property="found" srcfile="${project.root}/bundle/src/assembly/commit.txt" unless:set="cloned">
      <filterchain>
        <striplinebreaks/>
      </filterchain>
    </loadfile>
    <condition property="commit" value="${found}" else="unknown">
      <matches string="${found}" pattern="^[0-9a-f]{40}"/>
    </condition>
    <loadresource property="revision">
      <string value="${commit}"/>
      <filterchain>
        <replacestring from="-dirty" to=""/>
        <replacestring from="unknown" to="main"/>
      </filterchain>
    </loadresource>

    <!-- Maven keeps a jar whose classes are unchanged, even if its manifest names another commit. -->
    <property file="${project.build.directory}/commit.properties" prefix="earlier"/>
    <condition property="unchanged">
      <equals arg1="${commit}" arg2="${earlier.build.commit}"/>
    </condition>
    <delete unless:set="unchanged">
      <fileset dir="${project.build.directory}" includes="*.jar"/>
    </delete>
    <echo file="${project.build.directory}/commit.properties"
          message="build.commit=${commit}${line.separator}build.revision=${revision}"/>
    <echo file="${project.build.directory}/commit.mf" message="Implementation-Build: ${commit}${line.separator}"/>
  </target>

  <!-- In an archive, connect-configs is named etc, and links to other files outside docs lead to the repository. -->
  <target name="guide">
    <property file="${project.build.directory}/commit.properties"/>
    <delete dir="${project.build.directory}/guide"/>
    <copy todir="${project.build.directory}/guide">
      <fileset dir="${project.root}/docs" excludes="**/*.md"/>
    </copy>
    <copy todir="${project.build.directory}/guide" encoding="UTF-8">
      <fileset dir="${project.root}/docs" includes="*.md"/>
      <filterchain>
        <tokenfilter>
          <replaceregex pattern="\]\(\.\./connect-configs" replace="](../../etc" flags="g"/>
          <replaceregex pattern="\]\(\.\./(?!\.\.)" replace="](${repository.url}/blob/${build.revision}/" flags="g"/>
        </tokenfilter>
      </filterchain>
    </copy>
    <copy todir="${project.build.directory}/guide" encoding="UTF-8">
      <fileset dir="${project.root}/docs" includes="*/*.md"/>
      <filterchain>
        <tokenfilter>
          <replaceregex pattern="\]\(\.\./\.\./connect-configs" replace="](../../../etc" flags="g"/>
          <replaceregex pattern="\]\(\.\./\.\./(?!\.\.)" replace="](${repository.url}/blob/${build.revision}/" flags="g"/>
        </tokenfilter>
      </filterchain>
    </copy>
    <copy file="${project.root}/connect-configs/monitoring/alerts.yml" todir="${project.build.directory}"
          encoding="UTF-8" overwrite="true">
      <filterchain>
        <replacestring from="/blob/main/" to="/blob/${build.revision}/"/>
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
