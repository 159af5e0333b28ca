@echo off
rem UNTESTED: this launcher has not been run on Windows.
rem Runs lib\NAME.jar, where NAME is the name of this file. Uses the Java of JAVA_HOME, else of PATH. JAVA_OPTS holds JVM options.
setlocal DisableDelayedExpansion

set "_agwp_java="
for %%j in (java.exe) do set "_agwp_java=%%~$PATH:j"
if defined JAVA_HOME set "_agwp_java=%JAVA_HOME%\bin\java.exe"
if not exist "%_agwp_java%" goto missing

set "_agwp_version=0"
for /f "tokens=2,3" %%a in ('call "%_agwp_java%" -version 2^>^&1') do if "%%a"=="version" set "_agwp_version=%%~b"
for /f "delims=.-+" %%v in ("%_agwp_version%") do if %%v LSS 17 goto old

"%_agwp_java%" %JAVA_OPTS% -jar "%~dp0..\lib\%~n0.jar" %*
exit /b %ERRORLEVEL%

:missing
>&2 echo %~n0: Java was not found. Set JAVA_HOME to Java 17 or later, or unset it and add Java to PATH.
exit /b 127

:old
>&2 echo %~n0: Java 17 or later is required, but "%_agwp_java%" is version %_agwp_version%. Set JAVA_HOME to a newer Java.
exit /b 127
